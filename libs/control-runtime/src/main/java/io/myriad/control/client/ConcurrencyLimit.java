package io.myriad.control.client;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * Limits how many requests of a client are under way. The others wait here, where they cost the server nothing and are
 * not rejected. The limit halves when the server rejects requests because of load, and grows by one with as many answers
 * as it allows requests, like the window of a TCP connection. Thread-safe.
 */
final class ConcurrencyLimit {
    /** Requests that may wait; more fail at once. */
    private static final int WAITING_MAX = 100_000;

    /** What is limited. */
    interface Request {
        /** Sends it. Returns null if nobody wants the answer any more; must not throw. */
        @Nullable
        CompletableFuture<Answer> send();

        /** Takes the answer, or why there is none. May block: by then others can be sent. */
        void answered(@Nullable Answer answer, @Nullable Throwable error);
    }

    private final int max;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final ArrayDeque<Request> waiting = new ArrayDeque<>();
    private double limit;
    private int underWay;
    private long halvedAtNanos;
    private boolean closed;

    /**
     * @param max the limit to begin with, which is also the highest
     * @param executor sends requests that had to wait
     */
    ConcurrencyLimit(int max, Executor executor, LongSupplier nanoTime) {
        this.max = max;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.limit = max;
        this.halvedAtNanos = nanoTime.getAsLong();
    }

    /**
     * Sends a request now, or when its turn has come.
     *
     * @param again whether it has been sent before: then it comes before those that have not
     */
    void submit(Request request, boolean again) {
        synchronized (this) {
            if (closed || underWay < limit()) {
                underWay++;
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
        CompletableFuture<Answer> sent = request.send();
        if (sent == null) {
            over(null, sentNanos);
            return;
        }
        sent.whenComplete((answer, error) -> {
            over(answer, sentNanos);
            request.answered(answer, error);
        });
    }

    private void over(@Nullable Answer answer, long sentNanos) {
        synchronized (this) {
            if (answer != null) {
                adapt(answer.overloaded(), sentNanos);
            }
            underWay--;
        }
        for (Request next = next(); next != null; next = next()) {
            Request due = next;
            executor.execute(() -> send(due));
        }
    }

    private void adapt(boolean overloaded, long sentNanos) {
        if (!overloaded) {
            limit = Math.min(max, limit + 1 / limit);
        } else if (sentNanos - halvedAtNanos >= 0) { // Requests sent before say nothing about the new limit.
            limit = Math.max(1, Math.min(limit, underWay) / 2);
            halvedAtNanos = nanoTime.getAsLong();
        }
    }

    private synchronized @Nullable Request next() {
        if (waiting.isEmpty() || underWay >= limit()) {
            return null;
        }
        underWay++;
        return waiting.remove();
    }

    /** How many requests may be under way now. */
    synchronized int limit() {
        return (int) limit;
    }

    /** How many requests wait. */
    synchronized int waiting() {
        return waiting.size();
    }

    /** Sends all that wait. To be called when the client is closed, so that they fail. */
    void close() {
        List<Request> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(waiting);
            waiting.clear();
            underWay += left.size();
        }
        left.forEach(this::send);
    }
}
