package io.myriad.apiserver.http.watch;

import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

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

    private final Map<EventLoop, Loop> loops = new ConcurrentHashMap<>();

    /** Schedules a watch unless it is already scheduled. May be called from any thread; does not block. */
    void schedule(Task turn) {
        if (turn.scheduled().compareAndSet(false, true)) {
            loops.computeIfAbsent(turn.stream().loop(), Loop::new).schedule(turn);
        }
    }

    private static final class Loop {
        private final EventLoop loop;
        private final Queue<Task> pending = new ConcurrentLinkedQueue<>();
        private final AtomicBoolean scheduled = new AtomicBoolean();
        private final Map<Object, ResponseStream> toFlush = new HashMap<>();

        Loop(EventLoop loop) {
            this.loop = loop;
        }

        void schedule(Task turn) {
            pending.add(turn);
            if (scheduled.compareAndSet(false, true)) {
                loop.execute(this::serve);
            }
        }

        private void serve() {
            scheduled.set(false);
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
