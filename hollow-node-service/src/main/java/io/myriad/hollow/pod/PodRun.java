package io.myriad.hollow.pod;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.container.PodContainers;
import io.myriad.hollow.model.PodSpec;
import io.myriad.hollow.model.PodView;

/**
 * A pod's runtime state, from which its status is generated. Times are epoch milliseconds.
 *
 * @param allocated the spec with the allocated resources
 * @param failure the pod-level failure, if any, also while the containers are still being stopped for it
 * @param addresses the pod IPs; empty until the pod has a sandbox
 * @param accepted when the kubelet admitted the pod
 * @param sandboxCreated when the sandbox was created, if the pod has addresses
 * @param lastTransition when the pod's readiness last changed, or when the pod ended
 * @param resize the state of resizes, or null if there has been none
 * @param linux whether the containers have a Linux user
 */
record PodRun(PodSpec allocated, String phase, @Nullable PodFailure failure, List<String> hostAddresses,
        List<String> addresses, long accepted, long sandboxCreated, long lastTransition, PodContainers containers,
        @Nullable PodResize resize, boolean linux) {
    boolean hasEnded() {
        return PodView.isTerminal(phase);
    }
}
