package io.myriad.apiserver.share;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/** The execution of one request on a platform thread, whose CPU time can be read, or untimed on its virtual thread. Thread-safe. */
final class Turn implements TurnQueue.Entry, Runnable {
    /** The weight of a turn that runs on its request's virtual thread. Another one is charged for it. */
    static final int UNTIMED = 0;
    /** A turn is stalled this long after its start, unless it reports progress. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The time that a block of a response adds. A client that reads less than about 5 MB/s thus stalls its turn. */
    private static final long BLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final RequestContext context;
    private final Scheduler.Length length;
    private final int weight;
    /** Whether the turn runs on the thread that has created it. */
    private final boolean inline;
    private final Runnable task;
    private final LongSupplier nanoTime;
    private final Consumer<Turn> onEnd;
    private final CountDownLatch returned = new CountDownLatch(1);
    /** Opens when the waiting thread can go on: at the start of an inline turn, and at the end of another. */
    private final CountDownLatch awaited;
    private volatile boolean begun;
    private volatile boolean kept;
    private volatile long stallNanos;
    private volatile long nextRank = Scheduler.NEW;
    private volatile @Nullable Thread thread;
    private boolean interrupted;
    private @Nullable Throwable failure;

    /**
     * @param weight the number of requests that this one is charged for
     * @param onEnd runs at least once when the turn has ended
     */
    Turn(RequestContext context, Scheduler.Length length, int weight, Runnable task, LongSupplier nanoTime,
            Consumer<Turn> onEnd) {
        this.context = context;
        this.length = length;
        this.weight = weight;
        this.inline = weight == UNTIMED || !Thread.currentThread().isVirtual();
        this.awaited = inline ? new CountDownLatch(1) : returned;
        this.task = task;
        this.nanoTime = nanoTime;
        this.onEnd = onEnd;
    }

    @Override
    public Share share() {
        return context.share();
    }

    @Override
    public boolean isLong() { return length != Scheduler.Length.SHORT; }

    @Override
    public boolean isHuge() { return length == Scheduler.Length.HUGE; }

    @Override
    public boolean isRunnable() {
        Thread running = thread;
        return !begun || (running != null && running.getState() == Thread.State.RUNNABLE);
    }

    @Override
    public long stalledNanos(long nowNanos) {
        return isRunnable() ? 0 : Math.max(0, nowNanos - stallNanos);
    }

    @Override
    public boolean hasThread() {
        return returned.getCount() > 0;
    }

    @Override
    public long nextRank() {
        return nextRank;
    }

    void nextRank(long rank) {
        nextRank = rank;
    }

    void progressed() {
        long now = nanoTime.getAsLong();
        stallNanos = now + Math.clamp(stallNanos - now + BLOCK_NANOS, BLOCK_NANOS, GRACE_NANOS);
    }

    void keep() {
        kept = isLong();
    }

    void end() {
        onEnd.accept(this);
    }

    /** Starts the turn, or lets the thread of its request run it. */
    void start(Executor threads) {
        if (inline) {
            awaited.countDown();
        } else {
            threads.execute(this);
        }
    }

    /** Runs a turn that has started, or waits for it, and throws its failure. On the request's thread. */
    void complete() {
        if (inline) {
            run();
            rethrow();
        } else {
            join();
        }
    }

    @Override
    public void run() {
        stallNanos = nanoTime.getAsLong() + GRACE_NANOS;
        attach(Thread.currentThread());
        context.turn(this);
        long start = CpuClock.nanos();
        try {
            context.run(task);
        } catch (RuntimeException | Error e) {
            failure = e;
            kept = false;
        } finally {
            long cpuNanos = CpuClock.nanos() - start;
            attach(null);
            if (weight != UNTIMED) {
                context.chargeSample(cpuNanos, weight);
                if (length == Scheduler.Length.SHORT || length == Scheduler.Length.LIKE_ITS_FLOW) {
                    share().measured(cpuNanos);
                }
            }
            returned.countDown();
            if (!kept) {
                context.endTurn();
            }
        }
    }

    private synchronized void attach(@Nullable Thread current) {
        thread = current;
        begun = true;
        if (current == null && !inline) {
            Thread.interrupted(); // the thread's next turn must not see the interrupt
        } else if (current != null && interrupted) {
            current.interrupt();
        }
    }

    private synchronized void interrupt() {
        interrupted = true;
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }

    /** Waits for {@link #awaited}. Returns false after the timeout or an interrupt, which stays set. */
    boolean await(long timeoutNanos) {
        try {
            return awaited.await(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits for a started task to return, and throws its failure. An interrupt is passed on to it, and stays set. */
    private void join() {
        boolean passedOn = false;
        while (!await(Long.MAX_VALUE)) {
            passedOn |= Thread.interrupted();
            interrupt();
        }
        if (passedOn) {
            Thread.currentThread().interrupt();
        }
        rethrow();
    }

    private void rethrow() {
        switch (failure) {
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case null, default -> {}
        }
    }
}
