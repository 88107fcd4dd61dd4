package io.myriad.apiserver.http.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

import io.netty.channel.EventLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.wait.FairQueue;
import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.apiserver.share.CpuClock;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.process.LogMarkers;

/**
 * Schedules watches on their event loops. Watches with pending events are batched: each loop serves them for a slice of
 * time and then flushes each connection once, so that an event for many watches costs few tasks and flushes.
 */
public final class WatchLoops {
    /** A watch that writes its pending events when it is scheduled. */
    interface Task {
        /**
         * Writes a bounded amount of pending events. Runs on the event loop.
         *
         * @return whether anything was written that must be flushed
         */
        boolean run();

        /** Returns the context of the request that has opened the watch. */
        RequestContext context();

        /** Returns the stream whose connection is flushed afterwards. */
        ResponseStream stream();

        /** Returns the flag that is set while the watch is scheduled but has not run yet. */
        AtomicBoolean scheduled();
    }

    private static final Logger log = LoggerFactory.getLogger(WatchLoops.class);

    /** Under load, an event loop sends new events at most this often. */
    static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    /** The number of times that it may send them at shorter intervals, so that a chain of writes is not slowed down. */
    static final int BURST = 40;
    /** An event loop serves watches for this long, and then reads from its connections again. */
    static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<EventLoop, Loop> loops = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    public WatchLoops() {
        this(System::nanoTime);
    }

    WatchLoops(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Schedules a watch that has new events. If they are frequent, it waits for further ones, which then share its
     * writes. May be called from any thread; does not block.
     */
    void scheduleForEvents(Task turn) {
        if (turn.scheduled().compareAndSet(false, true)) {
            loopOf(turn.stream()).scheduleForEvents(turn);
        }
    }

    private Loop loopOf(ResponseStream stream) {
        return loops.computeIfAbsent(stream.loop(), loop -> new Loop(loop, nanoTime));
    }

    /** Schedules a watch unless it is already scheduled. May be called from any thread; does not block. */
    void schedule(Task turn) {
        if (turn.scheduled().compareAndSet(false, true)) {
            loopOf(turn.stream()).schedule(turn);
        }
    }

    /** Flushes a stream's connection after the tasks that are due on its event loop. Must be called on that loop. */
    void flushSoon(ResponseStream stream) {
        Loop loop = loopOf(stream);
        loop.toFlush.put(stream.connection(), stream);
        loop.serveSoon();
    }

    private static final class Loop {
        private final EventLoop loop;
        private final Queue<Task> pending = new ConcurrentLinkedQueue<>();
        private final Queue<Task> withEvents = new ConcurrentLinkedQueue<>();
        /** Flows take turns, and every other turn goes to the flow with the least load. */
        private final FairQueue<Task> due = FairQueue.byCost(task -> (int) (task.context().share().load() * 1e6));
        private final AtomicBoolean scheduled = new AtomicBoolean();
        private final Map<Object, ResponseStream> toFlush = new HashMap<>();
        private final AtomicBoolean paced = new AtomicBoolean();
        private final LongSupplier nanoTime;
        /** When new events may be sent next. Only the thread that sets {@link #paced} accesses it. */
        private long nextNanos;

        Loop(EventLoop loop, LongSupplier nanoTime) {
            this.loop = loop;
            this.nanoTime = nanoTime;
            this.nextNanos = nanoTime.getAsLong() - BURST * INTERVAL_NANOS;
        }

        void scheduleForEvents(Task turn) {
            withEvents.add(turn);
            if (!paced.compareAndSet(false, true)) {
                return;
            }
            long now = nanoTime.getAsLong();
            long delay = Math.max(nextNanos - now, -BURST * INTERVAL_NANOS) + INTERVAL_NANOS;
            nextNanos = now + delay;
            Runnable task = () -> {
                paced.set(false);
                take(withEvents);
                if (scheduled.compareAndSet(false, true)) {
                    serve();
                }
            };
            if (delay > 0) {
                var _ = loop.schedule(task, delay, TimeUnit.NANOSECONDS);
            } else {
                loop.execute(task);
            }
        }

        void schedule(Task turn) {
            pending.add(turn);
            serveSoon();
        }

        void serveSoon() {
            if (!scheduled.compareAndSet(false, true)) {
                return;
            }
            if (loop.inEventLoop()) {
                // Netty runs plain tasks for up to a second before it reads again, but a scheduled one after its reads.
                var _ = loop.schedule(this::serve, 0, TimeUnit.NANOSECONDS);
            } else {
                loop.execute(this::serve);
            }
        }

        private void take(Queue<Task> arrived) {
            for (Task turn = arrived.poll(); turn != null; turn = arrived.poll()) {
                due.add(turn.context().share().name(), turn);
            }
        }

        private void serve() {
            scheduled.set(false);
            take(pending);
            long endNanos = nanoTime.getAsLong() + SLICE_NANOS;
            long cpuNanos = CpuClock.nanos();
            for (Task turn = due.poll(); turn != null; turn = nanoTime.getAsLong() - endNanos < 0 ? due.poll() : null) {
                run(turn);
                long before = cpuNanos;
                cpuNanos = CpuClock.nanos();
                turn.context().charge(cpuNanos - before);
            }
            toFlush.values().forEach(ResponseStream::flush);
            toFlush.clear();
            if (due.size() > 0) {
                serveSoon();
            }
        }

        private void run(Task turn) {
            long pauseNanos = turn.context().share().pauseNanos();
            if (pauseNanos > 0) {
                var _ = loop.schedule(() -> schedule(turn), pauseNanos, TimeUnit.NANOSECONDS);
                return;
            }
            turn.scheduled().set(false);
            try {
                if (turn.run()) {
                    toFlush.put(turn.stream().connection(), turn.stream());
                }
            } catch (RuntimeException | Error e) {
                // Abort only this watch, which its client resumes; the other watches of this loop still run.
                log.error(LogMarkers.MAY_FLOOD, "Aborting a watch, failed to write an event", e);
                turn.stream().abort();
            }
        }
    }
}
