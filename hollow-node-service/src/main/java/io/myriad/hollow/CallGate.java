package io.myriad.hollow;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets only so many calls of one kind be under way at a time; others wait in order. The queue of a kind whose calls may
 * be lost is bounded. Thread-safe.
 */
final class CallGate {
    private static final Logger log = LoggerFactory.getLogger(CallGate.class);

    private final int callsMax;
    private final int waitingMax;
    private final Queue<Supplier<CompletableFuture<?>>> waiting = new ArrayDeque<>();
    private int calls;
    private long dropped;

    /**
     * @param callsMax calls under way
     * @param waitingMax calls that wait; one more is dropped
     */
    CallGate(int callsMax, int waitingMax) {
        this.callsMax = callsMax;
        this.waitingMax = waitingMax;
    }

    /** Starts the call now or later. */
    void call(Supplier<CompletableFuture<?>> call) {
        synchronized (this) {
            if (calls >= callsMax) {
                if (waiting.size() >= waitingMax) {
                    dropped++;
                } else {
                    waiting.add(call);
                }
                return;
            }
            calls++;
        }
        start(call);
    }

    /** Loops over calls that complete at once, as recursion would overflow the stack with a long queue. */
    private void start(@Nullable Supplier<CompletableFuture<?>> first) {
        for (Supplier<CompletableFuture<?>> call = first; call != null; call = next()) {
            try {
                CompletableFuture<?> answer = call.get();
                if (!answer.isDone()) {
                    answer.whenComplete((result, error) -> start(next()));
                    return;
                }
            } catch (RuntimeException | Error e) {
                log.error("Failed to start a call", e);
            }
        }
    }

    /** A call has ended: returns the one that takes its place, or null. */
    private synchronized @Nullable Supplier<CompletableFuture<?>> next() {
        Supplier<CompletableFuture<?>> next = waiting.poll();
        if (next == null) {
            calls--;
        }
        return next;
    }

    synchronized int calls() {
        return calls;
    }

    synchronized int waiting() {
        return waiting.size();
    }

    synchronized long dropped() {
        return dropped;
    }
}
