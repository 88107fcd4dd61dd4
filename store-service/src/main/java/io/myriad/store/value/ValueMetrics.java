package io.myriad.store.value;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** Metrics of the value store. */
public final class ValueMetrics {
    private static final long FIRST_BUCKET_NANOS = 100_000;
    private static final int BUCKETS = 17;

    private final Timer roundTrips;
    private final Counter sent;
    private final Counter received;
    private final Counter failures;

    public ValueMetrics(MeterRegistry registry) {
        roundTrips = Timer.builder("myriad_value_store_round_trip_duration_seconds")
                .serviceLevelObjectives(IntStream.range(0, BUCKETS)
                        .mapToObj(i -> Duration.ofNanos(FIRST_BUCKET_NANOS << i)).toArray(Duration[]::new))
                .register(registry);
        sent = registry.counter("myriad_value_store_bytes_total", "direction", "sent");
        received = registry.counter("myriad_value_store_bytes_total", "direction", "received");
        failures = registry.counter("myriad_value_store_failures_total");
    }

    void answered(long nanos) {
        roundTrips.record(nanos, TimeUnit.NANOSECONDS);
    }

    void sent(long bytes) {
        sent.increment((double) bytes);
    }

    void received(long bytes) {
        received.increment((double) bytes);
    }

    void failed() {
        failures.increment();
    }
}
