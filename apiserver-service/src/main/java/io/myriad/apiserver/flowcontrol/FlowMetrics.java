package io.myriad.apiserver.flowcontrol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

import io.myriad.metrics.MetricsText;

/** Counts the requests of a flow schema in a priority level, with the names and labels of kube-apiserver. */
final class FlowMetrics {
    private static final String PREFIX = "apiserver_flowcontrol_";
    private static final Duration[] DURATIONS = {
            Duration.ofNanos((long) (MetricsText.ZERO_BOUND * 1e9)), Duration.ofMillis(5), Duration.ofMillis(20),
            Duration.ofMillis(50),
            Duration.ofMillis(100), Duration.ofMillis(200), Duration.ofMillis(500), Duration.ofSeconds(1),
            Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofSeconds(15),
            Duration.ofSeconds(30)};

    private final MeterRegistry registry;
    private final List<Meter> meters = new ArrayList<>();
    final AtomicInteger waiting;
    final AtomicInteger waitingSeats;
    final AtomicInteger executing;
    final AtomicInteger executingSeats;
    final Counter dispatched;
    final Counter queueFull;
    final Counter concurrencyLimit;
    final Counter timedOut;
    final Timer served;
    final Timer waited;
    final Timer waitedAndRejected;

    FlowMetrics(MeterRegistry registry, String level, String schema) {
        this.registry = registry;
        Tags tags = Tags.of("priority_level", level, "flow_schema", schema);
        this.waiting = gauge("current_inqueue_requests", tags);
        this.waitingSeats = gauge("current_inqueue_seats", tags);
        this.executing = gauge("current_executing_requests", tags);
        this.executingSeats = gauge("current_executing_seats", tags);
        this.dispatched = counter("dispatched_requests_total", tags);
        this.queueFull = counter("rejected_requests_total", tags.and("reason", "queue-full"));
        this.concurrencyLimit = counter("rejected_requests_total", tags.and("reason", "concurrency-limit"));
        this.timedOut = counter("rejected_requests_total", tags.and("reason", "time-out"));
        this.served = timer("request_execution_seconds", tags);
        this.waited = timer("request_wait_duration_seconds", tags.and("execute", "true"));
        this.waitedAndRejected = timer("request_wait_duration_seconds", tags.and("execute", "false"));
    }

    private AtomicInteger gauge(String name, Tags tags) {
        AtomicInteger value = new AtomicInteger();
        meters.add(Gauge.builder(PREFIX + name, value, AtomicInteger::get).tags(tags).register(registry));
        return value;
    }

    private Counter counter(String name, Tags tags) {
        Counter counter = registry.counter(PREFIX + name, tags);
        meters.add(counter);
        return counter;
    }

    private Timer timer(String name, Tags tags) {
        Timer timer = Timer.builder(PREFIX + name).tags(tags).serviceLevelObjectives(DURATIONS).register(registry);
        meters.add(timer);
        return timer;
    }

    /** Unregisters the metrics of a deleted flow schema. */
    void close() {
        meters.forEach(registry::remove);
    }
}
