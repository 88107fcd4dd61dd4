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

import io.myriad.apiserver.http.stream.ResponseStream;
import io.myriad.process.LogMarkers;

/**
 * Schedules watches on their event loops. Watches with pending events are batched: each loop serves all of them in
 * one task and then flushes each connection once, so that an event for a thousand watches costs one task per loop and
 * one flush per connection.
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
            pending.add(turn);
            if (!paced.compareAndSet(false, true)) {
                return;
            }
            long now = nanoTime.getAsLong();
            long delay = Math.max(nextNanos - now, -BURST * INTERVAL_NANOS) + INTERVAL_NANOS;
            nextNanos = now + delay;
            Runnable task = () -> {
                paced.set(false);
                serve();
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
            if (scheduled.compareAndSet(false, true)) {
                loop.execute(() -> {
                    scheduled.set(false);
                    serve();
                });
            }
        }

        private void serve() {
            // Run only the watches scheduled so far. Rescheduled ones run in the next task, after other work on the
            // loop.
            for (int left = pending.size(); left > 0; left--) {
                Task turn = pending.poll();
                if (turn == null) {
                    break;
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
            toFlush.values().forEach(ResponseStream::flush);
            toFlush.clear();
        }
    }
}
