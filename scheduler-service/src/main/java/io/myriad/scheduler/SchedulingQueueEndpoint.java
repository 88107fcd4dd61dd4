package io.myriad.scheduler;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.stereotype.Component;

import io.myriad.scheduler.queue.QueueSnapshot;

/** {@code /actuator/schedulingqueue}: how many pods are pending, and which plugins reject the first of them. */
@Component
@Endpoint(id = "schedulingqueue")
public final class SchedulingQueueEndpoint {
    private static final long TIMEOUT_SECONDS = 10;

    private final ObjectProvider<SchedulerService> scheduler;

    public SchedulingQueueEndpoint(ObjectProvider<SchedulerService> scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns null, which is HTTP 404, if the scheduler does not run in this process. */
    @ReadOperation
    public @Nullable QueueSnapshot queue() {
        SchedulerService running = scheduler.getIfAvailable();
        return running == null ? null : running.queue().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }
}
