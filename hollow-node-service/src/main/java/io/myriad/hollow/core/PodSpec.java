package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The parts of a pod's spec that a simulated kubelet uses. The pods of one controller share an instance.
 *
 * @param containers the regular containers
 * @param initContainers the init containers, including sidecars, in order
 * @param hostNetwork whether the pod uses its node's IP
 * @param activeDeadlineSeconds the pod's active deadline, or -1
 * @param resources the pod's total requests and limits
 * @param references the objects that must exist before the pod can start
 * @param hostPorts the host ports that the pod uses
 */
record PodSpec(List<Container> containers, List<Container> initContainers, List<Container> ephemeralContainers,
        RestartPolicy restartPolicy, boolean hostNetwork, long activeDeadlineSeconds, JsonNode resources,
        Behavior behavior, List<Reference> references, List<HostPort> hostPorts) {
    /** Placeholder for a spec that cannot be decoded. */
    static final PodSpec EMPTY = new PodSpec(List.of(), List.of(), List.of(), RestartPolicy.NEVER, false, -1,
            MissingNode.getInstance(), Behavior.DEFAULT, List.of(), List.of());

    PodSpec with(Behavior other) {
        return other.equals(behavior)
                ? this
                : new PodSpec(containers, initContainers, ephemeralContainers, restartPolicy, hostNetwork,
                        activeDeadlineSeconds, resources, other, references, hostPorts);
    }

    /** Whether the regular containers of both specs have the same images. */
    boolean hasImagesOf(PodSpec other) {
        return images(containers).equals(images(other.containers));
    }

    /** Returns the containers that the pod's behavior applies to. */
    List<Container> affectedContainers() {
        return behavior.container().isEmpty() ? containers : containers.stream().filter(behavior::appliesTo).toList();
    }

    /** Returns the containers that the pod's behavior does not apply to; they run normally. */
    List<Container> unaffectedContainers() {
        return behavior.container().isEmpty()
                ? List.of()
                : containers.stream().filter(container -> !behavior.appliesTo(container)).toList();
    }

    /** Returns the init container with an invalid image name, or null. */
    @Nullable
    Container initContainerWithInvalidImage() {
        return behavior.fault() != Behavior.Fault.IMAGE_NAME
                ? null
                : initContainers.stream().filter(behavior::appliesTo).findFirst().orElse(null);
    }

    /**
     * Returns the init container at which initialization fails: one with an invalid image name, or else the first that
     * is not a sidecar.
     */
    @Nullable
    Container blockingInitContainer() {
        Container refused = initContainerWithInvalidImage();
        return refused != null
                ? refused
                : initContainers.stream().filter(container -> !container.sidecar()).findFirst().orElse(null);
    }

    /** Returns the init containers that precede the blocking one. */
    List<Container> initContainersBefore(Container blocking) {
        return initContainers.subList(0, initContainers.indexOf(blocking));
    }

    private static List<String> images(List<Container> containers) {
        return containers.stream().map(Container::image).toList();
    }
}
