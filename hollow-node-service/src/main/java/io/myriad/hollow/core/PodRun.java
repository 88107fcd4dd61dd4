package io.myriad.hollow.core;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a pod's runtime state, from which its status is generated.
 *
 * @param allocated the spec with the allocated resources
 * @param phase the pod's phase
 * @param failure the pod-level failure, if any
 * @param signalExitCode the exit code of containers that the kubelet has stopped or killed, otherwise 0
 * @param addresses the pod IPs; empty while the pod has no sandbox
 * @param accepted when the kubelet admitted the pod
 * @param resizeProblem why a resize is deferred, or empty
 */
record PodRun(PodSpec allocated, String phase, @Nullable PodFailure failure, int signalExitCode,
        List<String> hostAddresses, List<String> addresses, Instant accepted, String resizeProblem,
        Containers containers) {
    /**
     * The state of the pod's containers.
     *
     * @param sandboxCreated when the sandbox was created
     * @param lastTransition the time of the last readiness transition
     * @param initializing whether an init container blocks the others
     * @param state the state of the containers that the behavior applies to, or of the blocking init container
     * @param last their last termination state, if any
     * @param restarts their restart count
     * @param ephemeralStartTimes the start time of each ephemeral container
     */
    record Containers(Instant sandboxCreated, Instant lastTransition, boolean initializing, ContainerState state,
            ContainerState.@Nullable Terminated last, int restarts, List<Instant> ephemeralStartTimes) {
        /** Whether the init containers have completed. */
        boolean areInitialized() {
            return !initializing && !(state instanceof ContainerState.Waiting waiting
                    && waiting.reason().equals(PodStatuses.INITIALIZING));
        }

        boolean areReady() {
            return state instanceof ContainerState.Running running && running.ready();
        }
    }

    /** Returns the state of a regular container. */
    ContainerState stateOf(PodView pod, Container container) {
        if (containers.initializing()) {
            return PodStatuses.WAITING;
        }
        ContainerState state = containers.state();
        if (pod.spec().behavior().appliesTo(container)
                || state instanceof ContainerState.Waiting waiting && !waiting.othersRunning()) {
            return state;
        }
        return hasEnded()
                ? new ContainerState.Terminated(signalExitCode, 0, containers.sandboxCreated(),
                        containers.lastTransition())
                : new ContainerState.Running(containers.sandboxCreated(), ContainerState.Health.READY, 0);
    }

    /** Returns the final state of a sidecar or ephemeral container, which runs until the kubelet stops it. */
    ContainerState stoppedAfter(Instant started) {
        return new ContainerState.Terminated(signalExitCode == 0 ? ContainerState.STOPPED : signalExitCode, 0, started,
                containers.lastTransition());
    }

    boolean hasEnded() {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }
}
