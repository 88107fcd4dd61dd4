package io.myriad.controller.job;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;

/** The metrics of Jobs, with upstream's names and labels. */
final class JobMetrics {
    private static final String PREFIX = "job_controller_";
    /** Exponential histogram buckets, starting at 4 ms. */
    private static final Duration[] SYNC_BOUNDS = IntStream.range(0, 15).mapToObj(i -> Duration.ofMillis(4L << i))
            .toArray(Duration[]::new);

    private final MeterRegistry registry;

    JobMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /**
     * Records a completed sync.
     *
     * @param action reconciling, tracking, pods_created or pods_deleted
     */
    void synced(JobSpec spec, boolean success, String action, long nanos) {
        String result = success ? "success" : "error";
        Timer.builder(PREFIX + "job_sync_duration")
                .serviceLevelObjectives(SYNC_BOUNDS)
                .tags("completion_mode", spec.mode(), "result", result, "action", action).register(registry)
                .record(nanos, TimeUnit.NANOSECONDS);
        count("job_syncs", 1, "completion_mode", spec.mode(), "result", result, "action",
                action);
    }

    void finished(JobSpec spec, Outcome outcome) {
        count("jobs_finished", 1, "completion_mode", spec.mode(), "result",
                outcome.success() ? "succeeded" : "failed", "reason", outcome.reason());
    }

    void managedElsewhere(String controller) {
        count("jobs_by_external_controller", 1,
                "controller_name", controller);
    }

    void podsFinished(JobSpec spec, int succeeded, int failed) {
        String name = "job_pods_finished";
        count(name, succeeded, "completion_mode", spec.mode(), "result", "succeeded");
        count(name, failed, "completion_mode", spec.mode(), "result", "failed");
    }

    void indexesFinished(JobSpec spec, int succeeded, int failed) {
        String name = "job_finished_indexes";
        String limit = spec.indexBackoffLimit() == null ? "global" : "perIndex";
        count(name, succeeded, "status", "succeeded", "backoffLimit", limit);
        count(name, failed, "status", "failed", "backoffLimit", limit);
    }

    void failuresHandled(String action, int pods) {
        count("pod_failures_handled_by_failure_policy",
                pods, "action", action);
    }

    /** @param reason new, recreate_terminating_or_failed or recreate_failed */
    void podsCreated(String reason, int succeeded, int failed) {
        String name = "job_pods_creation";
        count(name, succeeded, "reason", reason, "status", "succeeded");
        count(name, failed, "reason", reason, "status", "failed");
    }

    /** Records that a terminated pod was observed with the tracking finalizer, or that the finalizer was removed. */
    void endedPodTracked(boolean tracked) {
        count("terminated_pods_tracking_finalizer", 1, "event",
                tracked ? "add" : "delete");
    }

    /** Records a sync that was skipped because the cache was stale. */
    void stale() {
        count("stale_sync_skips", 1, "group", "",
                "resource", "pods");
    }

    private void count(String name, int number, String... tags) {
        if (number > 0) {
            Counter.builder(PREFIX + name).tags(tags).register(registry).increment(number);
        }
    }
}
