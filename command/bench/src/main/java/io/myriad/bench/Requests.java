package io.myriad.bench;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.terminal.UserError;

/** Limits the number of in-flight requests and records their latencies. Closing waits for all responses. */
public final class Requests implements AutoCloseable {
    /** A safety limit; each request has its own, shorter timeout. */
    private static final long ANSWER_LIMIT_SECONDS = 120;

    private final int limit;
    private final Semaphore free;
    private final Latencies latencies = new Latencies();
    private final LongAdder failures = new LongAdder();
    private volatile @Nullable Throwable failure;

    public Requests(int limit) {
        this.limit = limit;
        this.free = new Semaphore(limit);
    }

    /** Sends one request for each item, and throws a {@link UserError} that names the action if one fails. */
    public static <T> void sendAll(int limit, String action, Collection<T> items,
            Function<T, CompletableFuture<?>> request) throws InterruptedException {
        Requests requests = new Requests(limit);
        try (requests) {
            for (T item : items) {
                requests.send(() -> request.apply(item));
            }
        }
        requests.requireSuccess(action);
    }

    /** Sends a request as soon as the limit allows, and measures its latency from then. */
    public void send(Supplier<? extends CompletableFuture<?>> request) throws InterruptedException {
        free.acquire();
        start(System.nanoTime(), request);
    }

    /** Sends a request as soon as the limit allows, and measures its latency from its scheduled time. */
    public void send(long dueNanos, Supplier<? extends CompletableFuture<?>> request) throws InterruptedException {
        free.acquire();
        start(dueNanos, request);
    }

    private void start(long dueNanos, Supplier<? extends CompletableFuture<?>> request) {
        CompletableFuture<?> answer;
        try {
            answer = request.get();
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        answer.whenComplete((any, error) -> {
            if (error == null) {
                latencies.add(System.nanoTime() - dueNanos);
            } else {
                failures.increment();
                failure = error;
            }
            free.release();
        });
    }

    public Latencies latencies() {
        return latencies;
    }

    /** Returns the latencies, and the number of failed requests if there are any. */
    public List<Figure> figures(String what, @Nullable ServiceLevel level) {
        if (latencies.count() == 0) {
            throw new UserError(what + " failed: " + reason());
        }
        List<Figure> figures = new ArrayList<>(latencies.figures(what, level));
        if (failures.sum() > 0) {
            figures.add(Figure.of(what + ", failed (" + reason() + ")", failures.sum(), Figure.Unit.FAILURES));
        }
        return figures;
    }

    /** Throws a {@link UserError} if a request has failed. */
    public void requireSuccess(String what) {
        if (failures.sum() > 0) {
            throw new UserError(what + " failed: " + reason());
        }
    }

    private String reason() {
        Throwable cause = failure;
        return cause == null ? "no answer" : Figure.reason(cause);
    }

    /** Waits for all responses. */
    @Override
    public void close() throws InterruptedException {
        if (!free.tryAcquire(limit, ANSWER_LIMIT_SECONDS, TimeUnit.SECONDS)) {
            throw new UserError("requests were not answered within " + ANSWER_LIMIT_SECONDS + " s");
        }
        free.release(limit);
    }
}
