package io.myriad.control.client;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Limits a client's in-flight requests. Further requests are queued in the client, where they cost the server nothing
 * and cannot be rejected. Like TCP's congestion window, the limit halves when the server rejects requests because of
 * load, and grows by one per full window of responses. Thread-safe.
 */
final class ConcurrencyLimit {
    /** Maximum number of queued requests; further ones fail immediately. */
    private static final int WAITING_MAX = 100_000;

    /** A request that is subject to the limit. */
    interface Request {
        /** Sends the request. Returns null if it has been cancelled. Must not throw. */
        @Nullable
        CompletableFuture<RawResponse> send();

        /** Receives the response or the error. May block, since the request's slot has already been released. */
        void answered(@Nullable RawResponse answer, @Nullable Throwable error);
    }

    private final int max;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private double limit;
    private int inFlight;
    private long halvedAtNanos;
    private boolean closed;

    /**
     * @param max the initial and maximum limit
     * @param executor sends the requests that were queued
     */
    ConcurrencyLimit(int max, Executor executor, LongSupplier nanoTime) {
        this.max = max;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.limit = max;
        this.halvedAtNanos = nanoTime.getAsLong();
    }

    /**
     * Sends a request now, or queues it if the limit is reached.
     *
     * @param again whether it is a retry, which goes to the front of the queue
     */
    void submit(Request request, boolean again) {
        synchronized (this) {
            if (closed || inFlight < limit()) {
                inFlight++;
            } else if (again) {
                waiting.addFirst(request);
                return;
            } else if (waiting.size() < WAITING_MAX) {
                waiting.add(request);
                return;
            } else {
                throw new TransportException("more than " + WAITING_MAX + " requests are waiting", false, null);
            }
        }
        send(request);
    }

    private void send(Request request) {
        long sentNanos = nanoTime.getAsLong();
        CompletableFuture<RawResponse> sent = request.send();
        if (sent == null) {
            over(null, sentNanos);
            return;
        }
        sent.whenComplete((answer, error) -> {
            over(answer, sentNanos);
            request.answered(answer, error);
        });
    }

    private void over(@Nullable RawResponse answer, long sentNanos) {
        synchronized (this) {
            if (answer != null) {
                adapt(answer.overloaded(), sentNanos);
            }
            inFlight--;
        }
        for (Request next = next(); next != null; next = next()) {
            Request due = next;
            executor.execute(() -> send(due));
        }
    }

    private void adapt(boolean overloaded, long sentNanos) {
        if (!overloaded) {
            limit = Math.min(max, limit + 1 / limit);
        } else if (sentNanos - halvedAtNanos >= 0) { // Requests sent before the last decrease say nothing about the new limit.
            limit = Math.max(1, Math.min(limit, inFlight) / 2);
            halvedAtNanos = nanoTime.getAsLong();
        }
    }

    private synchronized @Nullable Request next() {
        if (waiting.isEmpty() || inFlight >= limit()) {
            return null;
        }
        inFlight++;
        return waiting.remove();
    }

    /** Returns the current limit. */
    synchronized int limit() {
        return (int) limit;
    }

    /** Returns the number of queued requests. */
    synchronized int waiting() {
        return waiting.size();
    }

    /** Flushes the queue. Called when the client is closed, so that the queued requests fail. */
    void close() {
        List<Request> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(waiting);
            waiting.clear();
            inFlight += left.size();
        }
        left.forEach(this::send);
    }
}
