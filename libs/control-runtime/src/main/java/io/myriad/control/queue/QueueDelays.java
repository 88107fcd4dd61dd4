package io.myriad.control.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Reports how far the queues of a service are behind, as a metric and as warnings for its health endpoint. */
public final class QueueDelays {
    private static final String METRIC = "myriad_queue_delay_seconds";
    private static final double WARNING_SECONDS = 30;

    private QueueDelays() {}

    /** Registers a queue. {@code seconds} supplies how long its oldest element has waited, and 0 if it is empty. */
    public static void register(MeterRegistry registry, String queue, DoubleSupplier seconds) {
        Gauge.builder(METRIC, seconds::getAsDouble).tag("name", queue).register(registry);
    }

    /** Returns a message for each queue that is behind, in the order of their names. */
    public static List<String> warnings(MeterRegistry registry) {
        List<String> warnings = new ArrayList<>();
        for (Gauge queue : registry.find(METRIC).gauges()) {
            double seconds = queue.value();
            if (seconds >= WARNING_SECONDS) {
                warnings.add("the queue " + queue.getId().getTag("name") + " is " + Math.round(seconds) + " s behind");
            }
        }
        return warnings.stream().sorted().toList();
    }
}
