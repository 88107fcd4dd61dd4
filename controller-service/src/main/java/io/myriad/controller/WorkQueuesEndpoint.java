package io.myriad.controller;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.stereotype.Component;

/** {@code /actuator/workqueues}: the backlog of each controller, longest first. */
@Component
@Endpoint(id = "workqueues")
public final class WorkQueuesEndpoint {
    /** The registry with the {@code workqueue_*} meters of the controllers. */
    public record Source(MeterRegistry registry) {}

    /**
     * The state of one work queue.
     *
     * @param depth the number of keys that wait for a worker
     * @param longestRunningSeconds the age of the oldest in-flight reconciliation
     * @param adds the number of keys added since the start
     * @param retries the number of keys requeued after an error since the start
     */
    public record WorkQueue(String name, long depth, double longestRunningSeconds, long adds, long retries) {}

    private final ObjectProvider<Source> source;

    public WorkQueuesEndpoint(ObjectProvider<Source> source) {
        this.source = source;
    }

    /** Returns null, which is HTTP 404, if the controllers do not run in this process. */
    @ReadOperation
    public @Nullable List<WorkQueue> workQueues() {
        Source running = source.getIfAvailable();
        if (running == null) {
            return null;
        }
        MeterRegistry registry = running.registry();
        return registry.find("workqueue_depth").gauges().stream().map(depth -> describe(registry, depth))
                .sorted(Comparator.comparingLong(WorkQueue::depth).reversed().thenComparing(WorkQueue::name)).toList();
    }

    private static WorkQueue describe(MeterRegistry registry, Gauge depth) {
        String name = Objects.requireNonNull(depth.getId().getTag("name"));
        return new WorkQueue(name, (long) depth.value(),
                registry.get("workqueue_longest_running_processor_seconds").tag("name", name).gauge().value(),
                (long) registry.get("workqueue_adds").tag("name", name).counter().count(),
                (long) registry.get("workqueue_retries").tag("name", name).counter().count());
    }
}
