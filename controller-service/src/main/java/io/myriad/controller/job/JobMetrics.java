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
        Timer.builder(PREFIX + "job_sync_duration").description("The time it took to sync a job")
                .serviceLevelObjectives(SYNC_BOUNDS)
                .tags("completion_mode", spec.mode(), "result", result, "action", action).register(registry)
                .record(nanos, TimeUnit.NANOSECONDS);
        count("job_syncs", "The number of job syncs", 1, "completion_mode", spec.mode(), "result", result, "action",
                action);
    }

    void finished(JobSpec spec, Outcome outcome) {
        count("jobs_finished", "The number of finished jobs", 1, "completion_mode", spec.mode(), "result",
                outcome.success() ? "succeeded" : "failed", "reason", outcome.reason());
    }

    void managedElsewhere(String controller) {
        count("jobs_by_external_controller", "The number of Jobs managed by an external controller", 1,
                "controller_name", controller);
    }

    void podsFinished(JobSpec spec, int succeeded, int failed) {
        String name = "job_pods_finished";
        String text = "The number of finished Pods that are fully tracked";
        count(name, text, succeeded, "completion_mode", spec.mode(), "result", "succeeded");
        count(name, text, failed, "completion_mode", spec.mode(), "result", "failed");
    }

    void indexesFinished(JobSpec spec, int succeeded, int failed) {
        String name = "job_finished_indexes";
        String text = "The number of finished indexes";
        String limit = spec.indexBackoffLimit() == null ? "global" : "perIndex";
        count(name, text, succeeded, "status", "succeeded", "backoffLimit", limit);
        count(name, text, failed, "status", "failed", "backoffLimit", limit);
    }

    void failuresHandled(String action, int pods) {
        count("pod_failures_handled_by_failure_policy",
                "The number of failed Pods handled by failure policy with respect to the failure policy action applied",
                pods, "action", action);
    }

    /** @param reason new, recreate_terminating_or_failed or recreate_failed */
    void podsCreated(String reason, int succeeded, int failed) {
        String name = "job_pods_creation";
        String text = "The number of Pods created by the Job controller";
        count(name, text, succeeded, "reason", reason, "status", "succeeded");
        count(name, text, failed, "reason", reason, "status", "failed");
    }

    /** Records that a terminated pod was observed with the tracking finalizer, or that the finalizer was removed. */
    void endedPodTracked(boolean tracked) {
        count("terminated_pods_tracking_finalizer",
                "The number of terminated pods that have the finalizer batch.kubernetes.io/job-tracking", 1, "event",
                tracked ? "add" : "delete");
    }

    /** Records a sync that was skipped because the cache was stale. */
    void stale() {
        count("stale_sync_skips", "Total number of Job syncs skipped due to a stale watch cache.", 1, "group", "",
                "resource", "pods");
    }

    private void count(String name, String description, int number, String... tags) {
        if (number > 0) {
            Counter.builder(PREFIX + name).description(description).tags(tags).register(registry).increment(number);
        }
    }
}
