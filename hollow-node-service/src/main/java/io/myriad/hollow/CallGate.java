package io.myriad.hollow;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.wait.FairQueue;
import io.myriad.control.queue.SheddingQueue;

/**
 * Limits the in-flight requests of one kind, and queues the others in FIFO order, or by namespace. The queue is bounded
 * for kinds whose requests may be dropped. Thread-safe.
 */
final class CallGate {
    private static final Logger log = LoggerFactory.getLogger(CallGate.class);

    /** The figures of a gate and its siblings. */
    private record Totals(AtomicInteger calls, AtomicInteger waiting, AtomicLong dropped) {}

    /** A request that takes more than one unit of the queue's capacity. */
    interface Weighted extends Supplier<CompletableFuture<?>> {
        int weight();
    }

    private final Totals totals;
    private final int callsMax;
    private final SheddingQueue<Supplier<CompletableFuture<?>>> waiting;
    private final FairQueue<Supplier<CompletableFuture<?>>> waitingByNamespace = new FairQueue<>();
    private int calls;

    /**
     * @param callsMax the maximum number of in-flight requests
     * @param waitingMax the capacity of the queue, in requests or their {@link Weighted#weight}; then the oldest are dropped
     */
    CallGate(int callsMax, long waitingMax) {
        this(callsMax, waitingMax, new Totals(new AtomicInteger(), new AtomicInteger(), new AtomicLong()));
    }

    private CallGate(int callsMax, long waitingMax, Totals totals) {
        this.totals = totals;
        this.callsMax = callsMax;
        this.waiting = new SheddingQueue<>(waitingMax, call -> call instanceof Weighted large ? large.weight() : 1);
    }

    /** Returns a gate with its own limits, whose requests count in the figures of this one. */
    CallGate sibling(int siblingCallsMax, int siblingWaitingMax) {
        return new CallGate(siblingCallsMax, siblingWaitingMax, totals);
    }

    /** Starts a request now, or queues it if the limit is reached. */
    void call(Supplier<CompletableFuture<?>> call) {
        call(true, call);
    }

    /** Starts or queues a request. Those that are not important are sent last and dropped first. */
    void call(boolean important, Supplier<CompletableFuture<?>> call) {
        synchronized (this) {
            if (calls >= callsMax) {
                int dropped = waiting.add(call, important);
                totals.waiting.addAndGet(1 - dropped);
                totals.dropped.addAndGet(dropped);
                return;
            }
            calls++;
            totals.calls.incrementAndGet();
        }
        start(call);
    }

    /** Starts or queues a request that is never dropped. The namespaces of such requests take turns. */
    void call(String namespace, Supplier<CompletableFuture<?>> call) {
        synchronized (this) {
            if (calls >= callsMax) {
                waitingByNamespace.add(namespace, call);
                totals.waiting.incrementAndGet();
                return;
            }
            calls++;
            totals.calls.incrementAndGet();
        }
        start(call);
    }

    /**
     * Starts requests in a loop while they complete immediately, since recursion would overflow the stack with a long
     * queue.
     */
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

    /** Returns the next queued request after one has completed, or null. */
    private synchronized @Nullable Supplier<CompletableFuture<?>> next() {
        Supplier<CompletableFuture<?>> next = waiting.poll();
        next = next != null ? next : waitingByNamespace.poll();
        if (next == null) {
            calls--;
        }
        (next == null ? totals.calls : totals.waiting).decrementAndGet();
        return next;
    }

    int calls() {
        return totals.calls.get();
    }

    int waiting() {
        return totals.waiting.get();
    }

    long dropped() {
        return totals.dropped.get();
    }
}
