package io.myriad.control.client;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** Client metrics with client-go's names, so that dashboards for upstream's components work. */
final class ClientMetrics {
    private record Answer(String code, String method, String host) {}

    private record Latency(String verb, String host) {}

    /** The buckets of the request latency histogram. */
    private static final Duration[] BOUNDS = LongStream.of(5, 25, 100, 250, 500, 1000, 2000, 4000, 8000, 15_000,
            30_000, 60_000).mapToObj(Duration::ofMillis).toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final ConcurrentHashMap<Answer, Counter> answers = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Latency, Timer> latencies = new ConcurrentHashMap<>();
    private final Counter retries;

    ClientMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.retries = registry.counter("rest_client_request_retries");
    }

    /**
     * Records a completed attempt. {@code code} is the HTTP status code, or {@code <error>} if there was no response.
     */
    void answered(String code, String method, String host, long nanos) {
        answers.computeIfAbsent(new Answer(code, method, host),
                key -> registry.counter("rest_client_requests", "code", key.code, "method", key.method, "host",
                        key.host))
                .increment();
        latencies.computeIfAbsent(new Latency(method, host),
                key -> Timer.builder("rest_client_request_duration_seconds").tags("verb", key.verb, "host", key.host)
                        .serviceLevelObjectives(BOUNDS).register(registry))
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    void retried() {
        retries.increment();
    }
}
