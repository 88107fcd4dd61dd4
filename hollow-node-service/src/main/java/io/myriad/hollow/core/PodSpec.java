package io.myriad.hollow.core;

import java.util.List;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * What a pod wants of its kubelet. The pods of a controller share one.
 *
 * @param containers the ordinary containers
 * @param initContainers those that run before, and sidecars, in order
 * @param ephemeralContainers those added for debugging
 * @param hostNetwork whether it has its node's address
 * @param activeDeadlineSeconds how long it may be active, or -1
 * @param resources the pod's requests and limits as a whole
 * @param references the objects it cannot start without
 * @param hostPorts the ports of its node that it takes
 */
record PodSpec(List<Container> containers, List<Container> initContainers, List<Container> ephemeralContainers,
        RestartPolicy restartPolicy, boolean hostNetwork, long activeDeadlineSeconds, JsonNode resources,
        Behavior behavior, List<Reference> references, List<HostPort> hostPorts) {
    /** Stands in for the spec of a pod that cannot be read. */
    static final PodSpec EMPTY = new PodSpec(List.of(), List.of(), List.of(), RestartPolicy.NEVER, false, -1,
            MissingNode.getInstance(), Behavior.ORDINARY, List.of(), List.of());

    PodSpec with(Behavior other) {
        return other.equals(behavior)
                ? this
                : new PodSpec(containers, initContainers, ephemeralContainers, restartPolicy, hostNetwork,
                        activeDeadlineSeconds, resources, other, references, hostPorts);
    }

    /** Whether the same programs run. */
    boolean hasImagesOf(PodSpec other) {
        return images(containers).equals(images(other.containers));
    }

    /** The containers that behave as the pod's annotations ask. */
    List<Container> behaving() {
        return behavior.container().isEmpty() ? containers : containers.stream().filter(behavior::concerns).toList();
    }

    /** The containers that just run whatever the pod's annotations ask. */
    List<Container> others() {
        return behavior.container().isEmpty()
                ? List.of()
                : containers.stream().filter(container -> !behavior.concerns(container)).toList();
    }

    /** The init container whose image has an impossible name, or null. */
    @Nullable
    Container refusedInitContainer() {
        return behavior.fault() != Behavior.Fault.IMAGE_NAME
                ? null
                : initContainers.stream().filter(behavior::concerns).findFirst().orElse(null);
    }

    /** The init container at which a pod stops that cannot begin: a refused one, or the first that must end. */
    @Nullable
    Container blockingInitContainer() {
        Container refused = refusedInitContainer();
        return refused != null
                ? refused
                : initContainers.stream().filter(container -> !container.sidecar()).findFirst().orElse(null);
    }

    /** Those that have done their part when a pod stops at an init container. */
    List<Container> initContainersBefore(Container blocking) {
        return initContainers.subList(0, initContainers.indexOf(blocking));
    }

    private static List<String> images(List<Container> containers) {
        return containers.stream().map(Container::image).toList();
    }
}
