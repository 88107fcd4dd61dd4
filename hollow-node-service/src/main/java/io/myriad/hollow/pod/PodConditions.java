package io.myriad.hollow.pod;

import java.util.function.Predicate;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ArrayNode;

import io.myriad.hollow.container.ContainerLife;
import io.myriad.hollow.model.Container;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;
import io.myriad.hollow.model.ReportedStatus;

/**
 * Adds the kubelet's conditions to a status patch. Conditions merge by type, so those of other clients are preserved.
 */
record PodConditions(ArrayNode conditions, PodView pod) {
    private static final String READY = "Ready";
    private static final String CONTAINERS_READY = "ContainersReady";
    private static final String FAILED = "PodFailed";
    private static final String COMPLETED = "PodCompleted";

    void addAll(PodRun run) {
        addSandbox(run);
        addInitialized(run);
        addReady(run);
        addContainersReady(CONTAINERS_READY, run);
        if (pod.scheduled()) {
            conditions.addObject().put("type", "PodScheduled").put("observedGeneration", pod.generation())
                    .put("status", "True"); // the scheduler has set lastTransitionTime
        } else {
            add("PodScheduled", true, "", "", run.accepted());
        }
        PodFailure failure = run.failure();
        if (failure != null && failure.reason().equals(PodFailure.EVICTED.reason())) {
            add("DisruptionTarget", true, "TerminationByKubelet", failure.message(), run.lastTransition());
        }
        if (mayRestartAll(run.allocated())) {
            addRestartingAll(run);
        }
        PodResize resize = run.resize();
        if (resize != null) {
            addOrRemove(ReportedStatus.RESIZE_PENDING, !resize.reason().isEmpty() && !run.hasEnded(), resize.reason(),
                    resize.problem(), resize.since());
            addOrRemove(ReportedStatus.RESIZE_IN_PROGRESS, resize.isInProgress() && !run.hasEnded(), "", "",
                    resize.since());
        }
    }

    /** Adds the readiness conditions of a failed pod. */
    void addFailed(long since) {
        add(READY, false, FAILED, "", since);
        add(CONTAINERS_READY, false, FAILED, "", since);
    }

    private void addSandbox(PodRun run) {
        String type = "PodReadyToStartContainers";
        if (run.addresses().isEmpty()) {
            add(type, false, "PodSandboxNotReady", "no pod sandbox exists", run.accepted());
        } else if (run.hasEnded()) {
            add(type, false, "PodSandboxNotReady", "pod sandbox is not ready", run.lastTransition());
        } else {
            add(type, true, "", "", run.sandboxCreated());
        }
    }

    private void addInitialized(PodRun run) {
        long since = run.allocated().initCount() == 0 ? run.accepted() : run.containers().initializedAt();
        if (since > 0) {
            add("Initialized", true, run.phase().equals("Succeeded") ? COMPLETED : "", "", since);
        } else {
            add("Initialized", false, "ContainersNotInitialized",
                    "containers with incomplete status: " + names(run, life -> switch (life.spec().kind()) {
                        case INIT -> !life.hasSucceeded();
                        case SIDECAR -> !life.isStarted();
                        case REGULAR, EPHEMERAL -> false;
                    }), run.accepted());
        }
    }

    void addReady(PodRun run) {
        if (areContainersReady(run) && !pod.gateProblem().isEmpty()) {
            add(READY, false, "ReadinessGatesNotReady", pod.gateProblem(), run.lastTransition());
        } else {
            addContainersReady(READY, run);
        }
    }

    private static boolean areContainersReady(PodRun run) {
        return run.failure() == null && !run.hasEnded() && run.containers().areReady();
    }

    private void addContainersReady(String type, PodRun run) {
        if (areContainersReady(run)) {
            add(type, true, "", "", run.lastTransition());
        } else if (run.failure() != null || (run.hasEnded() && !run.containers().wereInterrupted())) {
            add(type, false, endReason(run), "", run.lastTransition());
        } else {
            add(type, false, "ContainersNotReady", "containers with unready status: " + names(run,
                    life -> !life.isReady() && (life.spec().kind() == Container.Kind.REGULAR
                            || life.spec().kind() == Container.Kind.SIDECAR)),
                    run.lastTransition());
        }
    }

    private static String endReason(PodRun run) {
        return run.phase().equals("Succeeded") ? COMPLETED : FAILED;
    }

    private static boolean mayRestartAll(PodSpec spec) {
        for (Container container : spec.containers()) {
            if (container.restart().mayRestartAll()) {
                return true;
            }
        }
        return false;
    }

    private void addRestartingAll(PodRun run) {
        String type = "AllContainersRestarting";
        long since = Math.max(run.accepted(), run.containers().restartedAllAt());
        if (run.containers().areRestartingAll()) {
            add(type, true, "RestartAllContainersStarted", "container exited with restart policy rule", since);
        } else {
            add(type, false, run.hasEnded() ? endReason(run) : "", "", since);
        }
    }

    private void addOrRemove(String type, boolean holds, String reason, String message, long since) {
        if (holds) {
            add(type, true, reason, message, since);
        } else {
            conditions.addObject().put("$patch", "delete").put("type", type);
        }
    }

    /** An empty reason or message is written as null, which clears the previous value. */
    private void add(String type, boolean holds, String reason, String message, long since) {
        conditions.addObject().put("type", type).put("observedGeneration", pod.generation())
                .put("status", holds ? "True" : "False").putNull("lastProbeTime")
                .put("lastTransitionTime", PodStatuses.time(since)).put("reason", reason.isEmpty() ? null : reason)
                .put("message", message.isEmpty() ? null : message);
    }

    /** Formats the names of the selected containers as Go prints a string slice. */
    private static String names(PodRun run, Predicate<ContainerLife> selected) {
        return run.containers().all().stream().filter(selected).map(life -> life.spec().name())
                .collect(Collectors.joining(" ", "[", "]"));
    }
}
