package io.myriad.dashboard.cluster;

import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Views;
import io.myriad.api.codec.ObjectView;
import io.myriad.dashboard.cluster.Warning.Topic;

/**
 * What the status of a pod says about why it is not ready. Times are in milliseconds since the epoch.
 *
 * @param status a word such as {@code CrashLoopBackOff}, as in {@code kubectl get pods}
 * @param topics the warnings that can explain it, if they occurred at or after {@code since}
 * @param deadline when a pod that is still starting counts as blocked
 */
public record Symptom(Standing standing, String status, Cause cause, Set<Topic> topics, long since, long deadline) {
    /** How long each step of a start may take, unless the container's probes allow more. */
    static final long START_MILLIS = 60_000;
    private static final String BACK_OFF = "CrashLoopBackOff";
    private static final String NOT_READY = "NotReady";
    private static final Set<String> CREATING = Set.of("", "ContainerCreating", "PodInitializing");
    private static final Set<Topic> SANDBOX = Set.of(Topic.SANDBOX);
    private static final Set<Topic> KILLING_PROBES = Set.of(Topic.STARTUP_PROBE, Topic.LIVENESS_PROBE);
    private static final Set<Topic> WAITING_PROBES = Set.of(Topic.STARTUP_PROBE, Topic.READINESS_PROBE);
    private static final Set<Topic> PROBES = Set.of(Topic.STARTUP_PROBE, Topic.READINESS_PROBE, Topic.LIVENESS_PROBE);

    /** Reads a pod that is neither ready, terminating nor succeeded. */
    static Symptom of(PodInfo info, ObjectView pod) {
        ObjectView status = pod.at("status");
        long created = Views.millis(pod.at("metadata").at("creationTimestamp"));
        Symptom container = worstContainer(pod, info.phase() == PodInfo.Phase.ENDED);
        if (info.phase() == PodInfo.Phase.ENDED) {
            Symptom failure = container != null && status.at("reason").text().isEmpty()
                    ? container
                    : reported(Standing.FAILED, Cause.of(status, "Failed", 1));
            return new Symptom(Standing.FAILED, failure.status, failure.cause, failure.topics, created, 0);
        }
        if (info.node().isEmpty()) {
            return unscheduled(pod, created);
        }
        if (container != null) {
            return container;
        }
        return info.phase() == PodInfo.Phase.PENDING ? creating(status, created) : unready(status);
    }

    private static Symptom unscheduled(ObjectView pod, long created) {
        ObjectView refusal = Views.condition(pod.at("status"), "PodScheduled", "False");
        if (!refusal.isPresent()) {
            return starting("Pending", "waiting for the scheduler '" + pod.at("spec").at("schedulerName").text() + "'",
                    Set.of(), created);
        }
        String reason = Cause.of(refusal, "Pending", 1).reason();
        return new Symptom(Standing.BLOCKED, reason.equals("SchedulingGated") ? reason : "Pending",
                new Cause(reason, PendingGroup.summary(refusal.at("message").text()), 1), Set.of(), 0, 0);
    }

    private static Symptom creating(ObjectView status, long created) {
        long since = Math.max(created, Math.max(transition(status, "PodScheduled", "True"),
                transition(status, "Initialized", "True")));
        if (status.at("containerStatuses").isEmpty()) {
            return starting("Pending", "waiting for its kubelet", SANDBOX, since);
        }
        boolean hasSandbox = Views.condition(status, "PodReadyToStartContainers", "True").isPresent();
        return starting("ContainerCreating", "its containers have not started yet", hasSandbox ? Set.of() : SANDBOX,
                since);
    }

    /** Reads a running pod whose containers report no problem. */
    private static Symptom unready(ObjectView status) {
        Cause cause = Cause.of(Views.condition(status, "Ready", "False"), NOT_READY, 1);
        long since = transition(status, "ContainersReady", "True");
        boolean gated = cause.reason().equals("ReadinessGatesNotReady");
        return new Symptom(gated ? Standing.STARTING : Standing.FAILING, NOT_READY, cause, Set.of(), since,
                since + START_MILLIS);
    }

    private static @Nullable Symptom worstContainer(ObjectView pod, boolean ended) {
        ObjectView status = pod.at("status");
        boolean initialized = Views.condition(status, "Initialized", "True").isPresent();
        Symptom worst = null;
        // Sidecars are killed when the other containers have ended, so their exit codes come last.
        for (ObjectView container : status.at("containerStatuses")) {
            worst = worse(worst, container(pod, container, ended));
        }
        for (ObjectView container : status.at("initContainerStatuses")) {
            Symptom symptom = container(pod, container, ended || !initialized);
            worst = worse(worst, symptom == null || initialized ? symptom : symptom.duringInit());
        }
        return worst;
    }

    private static @Nullable Symptom worse(@Nullable Symptom one, @Nullable Symptom other) {
        return one == null || (other != null && other.standing.compareTo(one.standing) < 0) ? other : one;
    }

    private Symptom duringInit() {
        return new Symptom(standing, status.equals(NOT_READY) ? "PodInitializing" : "Init:" + status, cause, topics,
                since, deadline);
    }

    private static @Nullable Symptom container(ObjectView pod, ObjectView container, boolean mayComplete) {
        if (container.at("ready").flag(false)) {
            return null;
        }
        ObjectView state = container.at("state");
        ObjectView exit = state.at("terminated");
        if (exit.isPresent()) {
            Symptom symptom = exited(container, exit, Cause.of(exit, "Terminated", 1).reason(), "", KILLING_PROBES);
            if (exit.at("exitCode").integer() != 0) {
                return symptom;
            }
            if (mayComplete) {
                return null;
            }
            boolean restarts = pod.at("spec").at("restartPolicy").text().equals("Always");
            return restarts
                    ? symptom
                    : starting(NOT_READY, symptom.cause.message(), Set.of(),
                            Views.millis(exit.at("finishedAt")));
        }
        if (state.at("running").isPresent()) {
            return running(pod, container);
        }
        Cause waiting = Cause.of(state.at("waiting"), "", 1);
        ObjectView lastExit = container.at("lastState").at("terminated");
        if (waiting.reason().equals(BACK_OFF) && lastExit.isPresent()) {
            return exited(container, lastExit, BACK_OFF, " (" + BACK_OFF + ")", KILLING_PROBES);
        }
        return CREATING.contains(waiting.reason()) ? null : reported(Standing.FAILING, waiting);
    }

    private static Symptom running(ObjectView pod, ObjectView container) {
        String name = container.at("name").text();
        long started = Views.millis(container.at("state").at("running").at("startedAt"));
        ObjectView status = pod.at("status");
        long unreadySince = transition(status, "ContainersReady", "False");
        // A kubelet may write its first status only after the containers have started.
        boolean wasReady = unreadySince > Math.max(started, transition(status, "Initialized", "True"))
                && !status.at("phase").text().equals("Pending");
        ObjectView lastExit = container.at("lastState").at("terminated");
        if (!wasReady && lastExit.isPresent()) {
            return exited(container, lastExit, NOT_READY, " and has not been ready since", PROBES);
        }
        ObjectView spec = Views.named(pod.at("spec").at("containers"), name);
        ObjectView init = Views.named(pod.at("spec").at("initContainers"), name);
        if (init.isPresent() && !init.at("restartPolicy").text().equals("Always")) {
            return starting(NOT_READY, "init container " + name + " has not finished", Set.of(), started);
        }
        return new Symptom(wasReady ? Standing.FAILING : Standing.STARTING, NOT_READY,
                new Cause(NOT_READY, "container " + name + (wasReady ? " is no longer ready" : " is not ready yet"), 1),
                WAITING_PROBES, started, started + Math.max(START_MILLIS, probeMillis(spec) + probeMillis(init)));
    }

    private static long probeMillis(ObjectView container) {
        return Stream.of(container.at("startupProbe"), container.at("readinessProbe"))
                .mapToLong(probe -> 1_000 * (probe.at("initialDelaySeconds").integer()
                        + probe.at("periodSeconds").integer() * probe.at("failureThreshold").integer()))
                .sum();
    }

    /** The reason is that of the exit, which stays the same while a crash loop passes through its states. */
    private static Symptom exited(ObjectView container, ObjectView exit, String status, String remark,
            Set<Topic> topics) {
        Cause reported = Cause.of(exit, "Terminated", 1);
        String message = "container " + container.at("name").text() + " exited with code "
                + exit.at("exitCode").integer() + remark
                + (reported.message().isBlank() ? "" : ": " + reported.message().strip());
        return new Symptom(Standing.FAILING, status, new Cause(reported.reason(), message, 1), topics,
                Views.millis(exit.at("startedAt")), 0);
    }

    private static Symptom reported(Standing standing, Cause cause) {
        return new Symptom(standing, cause.reason(), cause, Set.of(), 0, 0);
    }

    private static Symptom starting(String status, String message, Set<Topic> topics, long since) {
        return new Symptom(Standing.STARTING, status, new Cause(status, message, 1), topics, since,
                since + START_MILLIS);
    }

    private static long transition(ObjectView status, String type, String value) {
        return Views.millis(Views.condition(status, type, value).at("lastTransitionTime"));
    }
}
