package io.myriad.apiserver.admission;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.admission.AdmissionPlugin.Operation;

/**
 * Latency metrics of the admission phases or of one plugin, with the names, labels and buckets of kube-apiserver.
 * Timers are looked up by array index, because every write records dozens. Thread-safe.
 */
final class AdmissionMetrics {
    /** The admission phases and their metric label values. */
    enum Phase {
        ADMIT("admit"), VALIDATE("validate");

        private final String label;

        Phase(String label) {
            this.label = label;
        }
    }

    private static final Duration[] BOUNDS = {Duration.ofMillis(5), Duration.ofMillis(25), Duration.ofMillis(100),
            Duration.ofMillis(500), Duration.ofSeconds(1), Duration.ofMillis(2500)};
    private static final int OPERATIONS = Operation.values().length;
    private static final int OUTCOMES = 2;

    private final MeterRegistry registry;
    private final String name;
    private final Tags tags;
    private final AtomicReferenceArray<@Nullable Timer> timers = new AtomicReferenceArray<>(
            Phase.values().length * OPERATIONS * OUTCOMES);

    private AdmissionMetrics(MeterRegistry registry, String name, Tags tags) {
        this.registry = registry;
        this.name = name;
        this.tags = tags;
    }

    /** Returns the metrics for whole admission phases (upstream's step metrics). */
    static AdmissionMetrics ofPhases(MeterRegistry registry) {
        return new AdmissionMetrics(registry, "apiserver_admission_step_admission_duration_seconds", Tags.empty());
    }

    static AdmissionMetrics ofPlugin(MeterRegistry registry, String plugin) {
        return new AdmissionMetrics(registry, "apiserver_admission_controller_admission_duration_seconds",
                Tags.of("name", plugin));
    }

    void record(Phase phase, Operation operation, boolean rejected, long nanos) {
        int place = (phase.ordinal() * OPERATIONS + operation.ordinal()) * OUTCOMES + (rejected ? 1 : 0);
        Timer timer = timers.get(place);
        if (timer == null) {
            timer = Timer.builder(name).tags(tags)
                    .tags("type", phase.label, "operation", operation.name(), "rejected", Boolean.toString(rejected))
                    .serviceLevelObjectives(BOUNDS).register(registry);
            timers.set(place, timer);
        }
        timer.record(nanos, TimeUnit.NANOSECONDS);
    }
}
