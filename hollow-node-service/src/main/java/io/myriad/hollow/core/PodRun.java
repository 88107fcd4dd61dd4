package io.myriad.hollow.core;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * All that a kubelet knows of a pod at one time, to make a status of it.
 *
 * @param allocated the spec whose resources the containers have
 * @param phase of the pod
 * @param failure why the pod has failed as a whole, if it has
 * @param signalExitCode the exit code of containers that the kubelet has stopped or killed; 0 if it has not
 * @param addresses the pod's, none while it has no sandbox
 * @param accepted when the kubelet took the pod
 * @param resizeProblem why the pod cannot have the resources it wants, or empty
 */
record PodRun(PodSpec allocated, String phase, @Nullable PodFailure failure, int signalExitCode,
        List<String> hostAddresses, List<String> addresses, Instant accepted, String resizeProblem,
        Containers containers) {
    /**
     * The pod's containers.
     *
     * @param begun when they began to start
     * @param turned when they became ready, or not ready, last
     * @param initializing whether the first init container still keeps the others waiting
     * @param state what those containers do that behave as the pod's annotations ask, or that init container
     * @param last how they ended before, if they did
     * @param restarts how often they were started again
     * @param debugging since when each ephemeral container runs
     */
    record Containers(Instant begun, Instant turned, boolean initializing, ContainerState state,
            ContainerState.@Nullable Terminated last, int restarts, List<Instant> debugging) {
        /** Whether the init containers have done their part. */
        boolean areInitialized() {
            return !initializing && !(state instanceof ContainerState.Waiting waiting
                    && waiting.reason().equals(PodStatuses.INITIALIZING));
        }

        boolean areReady() {
            return state instanceof ContainerState.Running running && running.ready();
        }
    }

    /** What an ordinary container does. */
    ContainerState stateOf(PodView pod, Container container) {
        if (containers.initializing()) {
            return PodStatuses.WAITING;
        }
        ContainerState state = containers.state();
        if (pod.spec().behavior().concerns(container)
                || state instanceof ContainerState.Waiting waiting && !waiting.alone()) {
            return state;
        }
        return hasEnded()
                ? new ContainerState.Terminated(signalExitCode, 0, containers.begun(),
                        containers.turned())
                : new ContainerState.Running(containers.begun(), ContainerState.Health.READY, 0);
    }

    /** The final state of a sidecar or an ephemeral container, which runs until the kubelet stops it. */
    ContainerState stoppedAfter(Instant started) {
        return new ContainerState.Terminated(signalExitCode == 0 ? ContainerState.STOPPED : signalExitCode, 0, started,
                containers.turned());
    }

    boolean hasEnded() {
        return phase.equals("Succeeded") || phase.equals("Failed");
    }
}
