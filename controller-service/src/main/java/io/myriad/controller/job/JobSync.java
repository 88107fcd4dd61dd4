package io.myriad.controller.job;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.control.client.TransportException;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Pod;

/** One sync of a Job: creates or deletes pods, then accounts for the finished ones. */
final class JobSync {
    private final CachedObject job;
    private final ObjectNode tree;
    private final JobExpectations memory;
    private final JobWriter writer;
    private final JobSpec spec;
    private final JobStatus status;
    private final JobPods pods;
    private final Instant now;
    /** The time with which the ends of backoffs are compared. */
    private final Instant backoffTime;
    private String action = "reconciling";

    /**
     * @param tree a mutable copy of the Job
     * @param owned the Job's pods
     */
    JobSync(CachedObject job, ObjectNode tree, List<Pod> owned, JobExpectations memory, JobWriter writer,
            boolean skipBackoff) {
        this.job = job;
        this.tree = tree;
        this.memory = memory;
        this.writer = writer;
        this.spec = JobSpec.of(tree.path("spec"));
        this.status = new JobStatus(tree.path("status"));
        this.pods = new JobPods(spec, owned, memory.released);
        this.now = writer.now();
        this.backoffTime = skipBackoff ? now.plusMillis(PodBackoff.MAX_MILLIS) : now;
    }

    Requeue run() {
        long start = writer.context().nanoTime().getAsLong();
        boolean success = false;
        try {
            Requeue again = work();
            success = true;
            return again;
        } finally {
            writer.metrics().synced(spec, success, action, writer.context().nanoTime().getAsLong() - start);
        }
    }

    private Requeue work() {
        if (status.time("startTime") == null && !spec.suspended()) {
            status.time("startTime", now);
        }
        status.number("active", pods.active().size());
        status.optional("ready", pods.ready());
        status.optional("terminating", pods.terminating());
        JobProgress tally = JobProgress.of(spec, status, pods);
        PodBackoff backoff = memory.backoff.after(tally.newlySucceeded(), tally.newlyFailed());
        Outcome outcome = Outcome.decided(status);
        if (outcome == null) {
            outcome = Outcome.of(spec, pods, tally, status.time("startTime"), now);
        }
        Requeue again = Requeue.after(Outcome.deadlineMillis(spec, status.time("startTime"), now));
        RuntimeException failure = null;
        if (outcome != null) {
            delete(pods.active());
        } else {
            PodPlan plan = job.meta().terminating() ? null : PodPlan.of(spec, pods, tally, backoff, backoffTime);
            if (plan != null) {
                again = again.orEarlier(Requeue.after(plan.waitMillis()));
                try {
                    carryOut(plan, tally);
                } catch (StatusException | TransportException e) {
                    failure = e;
                }
            }
            if (tally.completes(spec) && status.number("active") == 0) {
                outcome = Outcome.COMPLETE;
            } else if (plan != null) {
                suspendOrResume();
            }
        }
        count(tally, outcome, backoff);
        if (failure != null) {
            throw failure;
        }
        return again;
    }

    private void carryOut(PodPlan plan, JobProgress tally) {
        action = "tracking";
        if (!plan.delete().isEmpty()) {
            action = "pods_deleted";
            writer.release(plan.delete(), pods, memory); // they count as neither succeeded nor failed
            delete(plan.delete());
        } else if (plan.create() > 0) {
            action = "pods_created";
            create(plan, tally);
        }
    }

    private void delete(List<Pod> surplus) {
        writer.delete(job, surplus, memory);
        status.number("active", status.number("active") - surplus.size());
        status.optional("terminating", status.number("terminating") + surplus.size());
        status.optional("ready", status.number("ready") - (int) surplus.stream().filter(Pod::ready).count());
    }

    private void create(PodPlan plan, JobProgress tally) {
        JobPodTemplate template = new JobPodTemplate(job.reference(), spec, tree.path("spec").path("template"));
        List<ObjectNode> made = new ArrayList<>(plan.create());
        for (int i = 0; i < plan.create(); i++) {
            made.add(spec.indexed()
                    ? template.pod(plan.indexes().get(i), plan.replaced().get(plan.indexes().get(i)))
                    : template.pod());
        }
        int before = status.number("active");
        boolean failed = true;
        try {
            writer.create(job, made, () -> status.number("active", status.number("active") + 1));
            failed = false;
        } finally {
            boolean again = tally.failed() > 0;
            String reason = again && spec.awaitsTermination()
                    ? "recreate_failed"
                    : again || status.number("terminating") > 0 ? "recreate_terminating_or_failed" : "new";
            writer.metrics().podsCreated(reason, status.number("active") - before, failed ? 1 : 0);
        }
    }

    private void suspendOrResume() {
        if (spec.suspended()) {
            if (status.condition("Suspended", true, "JobSuspended", "Job suspended", now)) {
                writer.event(job, "Suspended", "Job suspended");
                status.time("startTime", null);
            }
        } else if (status.condition("Suspended", false, "JobResumed", "Job resumed", now)) {
            writer.event(job, "Resumed", "Job resumed");
            status.time("startTime", now); // suspended time does not count toward the active deadline
        }
    }

    private void count(JobProgress tally, @Nullable Outcome outcome, PodBackoff backoff) {
        FinishedPodAccounting counting = FinishedPodAccounting.into(status, spec, pods, tally, outcome,
                job.meta().terminating());
        if (outcome != null) {
            status.condition(outcome.decided(), true, outcome.reason(), outcome.message(), now);
        }
        writer.status(job, tree, spec, status);
        memory.backoff = backoff;
        counting.actions().forEach(writer.metrics()::failuresHandled);
        RuntimeException failure = null;
        try {
            writer.release(counting.release(), pods, memory);
        } catch (StatusException | TransportException e) {
            failure = e;
        }
        status.settle(pods::isTracked);
        boolean over = counting.complete() && status.settled() && status.number("terminating") == 0;
        if (outcome != null && over && failure == null) {
            finish(outcome);
        } else {
            writer.status(job, tree, spec, status);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void finish(Outcome outcome) {
        status.condition(outcome.finished(), true, outcome.reason(), outcome.message(), now);
        if (outcome.success()) {
            status.time("completionTime", now);
        }
        writer.status(job, tree, spec, status);
        writer.metrics().finished(spec, outcome);
        if (!outcome.success()) {
            writer.warning(job, outcome.reason(), outcome.message());
            return;
        }
        Integer completions = spec.completions();
        if (completions != null && status.number("succeeded") > completions) {
            writer.warning(job, "TooManySucceededPods",
                    "Too many succeeded pods running after completion count reached");
        }
        writer.event(job, "Completed", "Job completed");
    }
}
