package io.myriad.apiserver.share;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.process.BriefLock;

/**
 * Runs the handlers of requests. Virtual threads are neither preempted nor timed, so they run only short and cheap
 * requests, of which a sample is timed. All others run on platform threads. The requests of heavy flows, and long ones, wait
 * for a turn. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
    /** The rank of a request that does not continue a list. */
    public static final long NEW = Long.MAX_VALUE;

    /** One in this many short requests runs on a platform thread, and is charged for the others. */
    private static final int SAMPLE_EVERY = 32;
    /** The most requests that are timed without a turn at once. */
    private static final int MAX_TIMED = 64;
    /** A flow's further requests take turns, since their cost is not known yet. */
    static final int MAX_WITHOUT_TURN = 32;
    /** The requests of a heavy flow count as long if they take this much CPU time on average. */
    private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Threads do not report that they block, so waiting requests are reconsidered at this interval. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The expected work of a request. */
    public enum Length {
        SHORT,
        /** Long, judging by the earlier requests of its flow. */
        LIKE_ITS_FLOW,
        LONG,
        /** So long that several at a time may not complete before they time out. */
        HUGE
    }

    private final BooleanSupplier congested;
    private final BriefLock lock = new BriefLock();
    private final TurnQueue<Turn> queue;
    private final Semaphore timed = new Semaphore(MAX_TIMED);
    private final ExecutorService threads = Executors
            .newCachedThreadPool(Thread.ofPlatform().daemon().name("apiserver-turn-", 0).factory());
    private final Thread ticker = Thread.ofPlatform().daemon().name("apiserver-turns").unstarted(this::tick);
    private volatile int waiting;

    /** @param congested whether work outside the turns waits for a processor; must not block */
    public Scheduler(int cores, BooleanSupplier congested) {
        this.congested = congested;
        this.queue = new TurnQueue<>(cores);
    }

    public void start() {
        ticker.start();
    }

    /** Whether a request has to wait for a turn, unless it is exempt. */
    public boolean needsTurn(Share share, Length length) {
        return length != Length.SHORT || share.isLimited() || share.inFlight() > MAX_WITHOUT_TURN
                || queue.isHeavy(share, System.nanoTime());
    }

    /** Runs a handler at once, and returns when it has returned. */
    public void run(RequestContext context, Length length, Runnable handler) {
        boolean sampled = length == Length.SHORT;
        if ((sampled && ThreadLocalRandom.current().nextInt(SAMPLE_EVERY) != 0) || !timed.tryAcquire()) {
            context.run(handler);
            return;
        }
        try {
            Turn turn = new Turn(context, length, sampled ? SAMPLE_EVERY : 1, handler, System::nanoTime, _ -> {});
            turn.start(threads);
            turn.complete();
        } finally {
            timed.release();
        }
    }

    /**
     * Runs a handler in its turn, and returns when it has returned; or without it, if the queue is full or too slow.
     *
     * @param rank the resource version of the list that the request continues, or {@link #NEW}. A flow's oldest list
     *        goes first, so that its lists complete one after the other instead of all late
     */
    public void runInTurn(RequestContext context, Length length, long rank, Duration maxWait, Runnable handler) {
        Share share = context.share();
        boolean costly = length == Length.SHORT && share.meanRequestNanos() > LONG_NANOS
                && queue.isHeavy(share, System.nanoTime());
        // Handing a cheap request to a platform thread and back would add a fifth to its cost.
        boolean cheap = length == Length.SHORT && !share.isLimited() && share.meanRequestNanos() > 0
                && share.meanRequestNanos() <= LONG_NANOS && Thread.currentThread().isVirtual();
        int weight = !cheap ? 1 : ThreadLocalRandom.current().nextInt(SAMPLE_EVERY) == 0 ? SAMPLE_EVERY : Turn.UNTIMED;
        Turn turn = new Turn(context, costly ? Length.LIKE_ITS_FLOW : length, weight, handler, System::nanoTime,
                this::end);
        try (var _ = lock.hold()) {
            if (!queue.add(turn, rank, System.nanoTime())) {
                return;
            }
        }
        dispatch();
        if (turn.await(maxWait.toNanos()) || !cancel(turn)) {
            turn.complete();
        }
    }

    private boolean cancel(Turn turn) {
        try (var _ = lock.hold()) {
            return queue.cancel(turn);
        }
    }

    private void end(Turn turn) {
        try (var _ = lock.hold()) {
            queue.end(turn, System.nanoTime());
        }
        dispatch();
    }

    private void dispatch() {
        for (Turn turn = next(); turn != null; turn = next()) {
            turn.start(threads);
        }
    }

    private @Nullable Turn next() {
        boolean now = congested.getAsBoolean();
        try (var _ = lock.hold()) {
            Turn turn = threads.isShutdown() ? null : queue.poll(System.nanoTime(), now);
            boolean wasIdle = waiting == 0;
            waiting = queue.waiting();
            if (wasIdle && waiting > 0) {
                LockSupport.unpark(ticker);
            }
            return turn;
        }
    }

    private void tick() {
        while (!threads.isShutdown()) {
            if (waiting == 0) {
                LockSupport.park();
            } else {
                LockSupport.parkNanos(TICK_NANOS);
                dispatch();
            }
        }
    }

    /** Returns the number of requests that wait for a turn. */
    public int waiting() {
        return waiting;
    }

    /** Returns the number of requests that have a turn. */
    public int running() {
        try (var _ = lock.hold()) {
            return queue.running();
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        LockSupport.unpark(ticker);
    }
}
