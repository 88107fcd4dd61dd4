package io.myriad.dashboard.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

import io.myriad.dashboard.cluster.WorkloadState.Health;

/**
 * Decides the state of a workload and its causes. Too few ready pods are no sign of a rollout; pods of a previous
 * template are. A pod that fails or is blocked outweighs any progress.
 *
 * @param pods its unhealthy pods
 */
record Assessment(WorkloadState state, List<Diagnosis> pods, Diagnosis.Evidence evidence) {
    private static final int CAUSES_MAX = 3;
    private static final Set<String> PROGRESSING = Set.of("NewReplicaSetCreated", "FoundNewReplicaSet",
            "ReplicaSetUpdated");

    /** Assesses a workload that has pods of its own. */
    WorkloadRow row() {
        return state.is("Job") ? job() : replicated();
    }

    /** Assesses a CronJob by its latest Job. */
    WorkloadRow cronJob(@Nullable Assessment latest) {
        String schedule = (state.suspended() ? "Suspended; schedule " : "Schedule ") + state.schedule();
        Optional<Cause> refusal = failedCreate(latest == null ? 0 : latest.state.created() + 1, 0);
        if (refusal.isPresent() && !state.suspended()) {
            return result(Health.FAILED, List.of(refusal.get()));
        }
        WorkloadRow job = latest == null || state.suspended() ? result(Health.IDLE, List.of()) : latest.row();
        return new WorkloadRow(state.info().id(), job.health() == Health.COMPLETE ? Health.IDLE : job.health(),
                job.desired(), job.ready(), job.updated(), 0, job.causes().isEmpty() ? schedule : job.message(),
                job.causes());
    }

    private WorkloadRow replicated() {
        List<Cause> problems = problems();
        List<Cause> starting = causes(pod -> pod.standing() == Standing.STARTING);
        Optional<Cause> deadline = state.condition("Progressing", "False");
        if (deadline.isPresent() || !state.info().failure().isEmpty()) {
            List<Cause> delays = problems.isEmpty() ? starting : problems;
            return result(Health.FAILED, Stream.concat(delays.stream(), deadline.stream()).toList());
        }
        boolean lacking = state.ready() < state.desired();
        Health damaged = lacking && state.ready() == 0 ? Health.DOWN : Health.DEGRADED;
        if (!problems.isEmpty()) {
            return result(damaged, problems);
        }
        List<Cause> losses = lacking ? causes(pod -> pod.stranded() || hasJustFailed(pod)) : List.of();
        Rollout rollout = state.rollout();
        if (rollout.hold().isEmpty() && (old() > 0 || rollout.unfinished())) {
            return result(Health.ROLLING_OUT, starting);
        }
        if (!losses.isEmpty()) {
            // What is missing now is the readiness of the replacements.
            return result(damaged, Stream.concat(starting.stream(), losses.stream()).toList());
        }
        if (lacking) {
            boolean progressing = !starting.isEmpty() || state.condition("Progressing", "True")
                    .filter(condition -> PROGRESSING.contains(condition.reason())).isPresent();
            return result(progressing ? Health.STARTING : damaged, starting.isEmpty() ? unexplained() : starting);
        }
        if (old() > 0) {
            return result(Health.PAUSED, List.of());
        }
        return result(state.desired() == 0 ? Health.IDLE : Health.HEALTHY, List.of());
    }

    private WorkloadRow job() {
        List<Cause> failed = causes(pod -> pod.standing() == Standing.FAILED);
        Optional<Cause> failure = state.condition("Failed", "True").or(() -> state.condition("FailureTarget", "True"));
        if (failure.isPresent()) {
            // A Job that ran out of time has not failed because of its pods.
            return result(Health.FAILED, (failure.get().reason().equals("DeadlineExceeded")
                    ? Stream.concat(failure.stream(), failed.stream())
                    : Stream.concat(failed.stream(), failure.stream())).toList());
        }
        if (state.condition("Complete", "True").isPresent()) {
            return result(Health.COMPLETE, List.of());
        }
        if (state.suspended()) {
            return result(Health.IDLE, List.of());
        }
        List<Cause> problems = problems();
        boolean lacking = state.info().missing() > 0;
        if (!problems.isEmpty() || (lacking && !failed.isEmpty())) {
            return result(Health.DEGRADED, problems.isEmpty() ? failed : problems);
        }
        List<Cause> starting = causes(pod -> pod.standing() == Standing.STARTING);
        if (!starting.isEmpty()) {
            return result(Health.STARTING, starting);
        }
        return lacking ? result(Health.DEGRADED, unexplained()) : result(Health.HEALTHY, List.of());
    }

    /** Returns why pods fail, are blocked or cannot be created. */
    private List<Cause> problems() {
        return Cause.ranked(Stream.concat(causes(this::isProblem).stream(), creationFailure().stream()));
    }

    private boolean isProblem(Diagnosis pod) {
        // These kinds do not replace a terminating pod, but a DaemonSet may no longer want one on a failed node.
        if (pod.stranded() && (state.is("StatefulSet") || state.is("DaemonSet"))) {
            return state.ready() < state.desired();
        }
        return pod.standing() == Standing.FAILING || pod.standing() == Standing.BLOCKED;
    }

    private Optional<Cause> creationFailure() {
        long missing = state.is("Deployment")
                ? Math.max(0, state.desired() - state.rollout().updated())
                : state.info().missing();
        // An Event outlasts its cause: it is out of date if a pod has been created or started since.
        long since = pods.stream().map(pod -> pod.pod().symptom()).filter(Objects::nonNull).mapToLong(Symptom::since)
                .max().orElse(0);
        boolean awaitsPod = state.is("StatefulSet") && !pods.isEmpty();
        return state.condition("ReplicaFailure", "True")
                .map(cause -> new Cause(cause.reason(), cause.message(), missing))
                .or(() -> state.info().missing() > 0 && !awaitsPod ? failedCreate(since, missing) : Optional.empty());
    }

    private Optional<Cause> failedCreate(long since, long missing) {
        return evidence.warnings().latest(state.uid(), Set.of(Warning.Topic.CREATION), since)
                .map(warning -> new Cause(warning.reason(), warning.message(), missing));
    }

    /** Failed pods stay long after they were replaced, so only those that were created recently explain a shortage. */
    private boolean hasJustFailed(Diagnosis pod) {
        Symptom symptom = pod.pod().symptom();
        return symptom != null && pod.standing() == Standing.FAILED
                && evidence.now() - symptom.since() < Symptom.START_MILLIS;
    }

    /** Describes a shortage for which no pod, condition or Event reports a failure. */
    private List<Cause> unexplained() {
        if (!state.info().observed()) {
            return List.of(new Cause("NotObserved", "its controller has not yet acted on the latest change", 0));
        }
        List<Cause> terminating = causes(pod -> pod.standing() == Standing.TERMINATING);
        if (!terminating.isEmpty()) {
            return terminating;
        }
        return List.of(state.condition("Progressing", "Unknown")
                .orElseGet(
                        () -> new Cause("PodsMissing", "its status counts too few pods, and no cause is reported", 0)));
    }

    private List<Cause> causes(Predicate<Diagnosis> selected) {
        return pods.isEmpty()
                ? List.of()
                : Cause.ranked(pods.stream().filter(selected).map(Diagnosis::cause).filter(Objects::nonNull));
    }

    private long old() {
        long terminating = state.is("StatefulSet")
                ? pods.stream().filter(pod -> pod.standing() == Standing.TERMINATING).count()
                : 0;
        return Math.max(0, state.rollout().others() - terminating);
    }

    private WorkloadRow result(Health health, List<Cause> causes) {
        List<Cause> shown = causes.stream().limit(CAUSES_MAX).toList();
        String message = shown.isEmpty()
                ? remark(health)
                : shown.stream().map(Cause::text).collect(Collectors.joining("; "));
        return new WorkloadRow(state.info().id(), health, state.desired(), state.ready(), state.rollout().updated(),
                old(), message, shown);
    }

    private String remark(Health health) {
        return switch (health) {
            case ROLLING_OUT -> state.rollout().updated() + " of " + state.desired() + " pods are updated";
            case PAUSED -> StringUtils.capitalize(state.rollout().hold());
            default -> state.suspended() ? "Suspended" : "";
        };
    }
}
