package io.myriad.apiserver.authentication;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.apiserver.client.ReviewCache;
import io.myriad.apiserver.client.ReviewWebhook;

/** Caches the token webhook's responses. Concurrent requests with one token share a call. Thread-safe. */
final class TokenCache {
    private final ReviewWebhook webhook;
    private final ReviewCache cache;
    private final Duration timeToLive;
    private final MeterRegistry metrics;
    /** The in-flight calls by their spec. {@link ReviewWebhook} limits their number. */
    private final Map<ObjectNode, CompletableFuture<JsonNode>> inFlight = new ConcurrentHashMap<>();
    private final AtomicInteger blocked = new AtomicInteger();

    TokenCache(ReviewWebhook webhook, Duration timeToLive, InstantSource clock, MeterRegistry metrics) {
        this.webhook = webhook;
        this.cache = new ReviewCache(clock);
        this.timeToLive = timeToLive;
        this.metrics = metrics;
        Gauge.builder("authentication_token_cache_active_fetch_count", inFlight, Map::size).tag("status", "in_flight")
                .register(metrics);
        Gauge.builder("authentication_token_cache_active_fetch_count", blocked, AtomicInteger::get)
                .tag("status", "blocked").register(metrics);
    }

    /** Returns the status of the TokenReview with this spec, which must not change afterwards. */
    JsonNode status(ObjectNode spec) throws IOException {
        long startNanos = System.nanoTime();
        JsonNode cached = cache.get(spec);
        try {
            return cached == null ? await(spec) : cached;
        } finally {
            String status = cached == null ? "miss" : "hit";
            metrics.counter("authentication_token_cache_request_total", "status", status).increment();
            Timer.builder("authentication_token_cache_request_duration_seconds").tag("status", status)
                    .serviceLevelObjectives(ReviewWebhook.DURATION_BUCKETS.toArray(Duration[]::new)).register(metrics)
                    .record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
        }
    }

    private JsonNode await(ObjectNode spec) throws IOException {
        CompletableFuture<JsonNode> own = new CompletableFuture<>();
        CompletableFuture<JsonNode> shared = inFlight.putIfAbsent(spec, own);
        if (shared == null) {
            // The call has its own thread, so that the timeout of one request does not fail the others.
            Thread.startVirtualThread(() -> fetch(spec, own));
        }
        blocked.incrementAndGet();
        try {
            return (shared == null ? own : shared).get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() instanceof IOException failure ? failure.getMessage() : e.toString(), e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("context canceled");
        } finally {
            blocked.decrementAndGet();
        }
    }

    /** The call is removed before it completes, so that a later request never gets a failure that was already reported. */
    private void fetch(ObjectNode spec, CompletableFuture<JsonNode> result) {
        try {
            // Another call may have ended since the caller missed the cache.
            JsonNode cached = cache.get(spec);
            JsonNode status = cached == null ? call(spec) : cached;
            inFlight.remove(spec);
            result.complete(status);
        } catch (IOException | RuntimeException | Error e) {
            inFlight.remove(spec);
            result.completeExceptionally(e);
        }
    }

    private JsonNode call(ObjectNode spec) throws IOException {
        boolean succeeded = false;
        try {
            JsonNode status = webhook.review(spec);
            succeeded = status.path("error").stringValue("").isEmpty();
            cache.put(spec, status, succeeded ? timeToLive : Duration.ZERO);
            return status;
        } finally {
            metrics.counter("authentication_token_cache_fetch_total", "status", succeeded ? "ok" : "error").increment();
        }
    }
}
