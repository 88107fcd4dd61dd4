package io.myriad.hollow.pod;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.model.HostPort;
import io.myriad.hollow.model.NodeView;
import io.myriad.hollow.model.PodRequirements;
import io.myriad.hollow.model.PodSpec;
import io.myriad.model.taint.Taint;
import io.myriad.model.taint.Toleration;

/**
 * The kubelet's admission checks for one pod, in the kubelet's order and with its reasons and messages.
 *
 * @param pods the pods of the node, which may include this one as long as it holds no resources
 */
record PodAdmission(NodeView node, Collection<PodWorker> pods, PodWorker pod) {
    private static final Taint MEMORY_PRESSURE = new Taint("node.kubernetes.io/memory-pressure", "",
            Taint.Effect.NO_SCHEDULE);
    private static final String PODS = "pods";

    /** Returns why the node rejects a new pod, or null if it admits the pod. */
    @Nullable
    PodFailure check(PodSpec spec, PodRequirements required) {
        if (isRepelledByPressure(spec, required)) {
            return PodFailure.evicted("The node had condition: [" + String.join(" ", pressures()) + "]. ");
        }
        if (!required.forbiddenSysctl().isEmpty() && spec.behavior().isInterpreted()) {
            return new PodFailure("SysctlForbidden", "forbidden sysctl: " + required.forbiddenSysctl());
        }
        if (!required.osLabel().isEmpty() && !required.osLabel().equals(node.os())) {
            return new PodFailure("PodOSSelectorNodeLabelDoesNotMatch",
                    "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label");
        }
        if (!required.os().isEmpty() && !required.os().equals(node.os())) {
            return new PodFailure("PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS");
        }
        PodFailure lack = lack(spec, required.claimsExtendedResources());
        if (lack != null) {
            return lack;
        }
        if (!required.nodes().matches(node.name(), node.labels())) {
            return PodFailure.predicate("NodeAffinity", "node(s) didn't match Pod's node affinity/selector");
        }
        if (!spec.hostPorts().isEmpty() && isTaken(spec.hostPorts())) {
            return PodFailure.predicate("NodePorts", "node(s) didn't have free ports for the requested pod ports");
        }
        return toleratesTaints(required)
                ? null
                : PodFailure.predicate("TaintToleration", "node(s) had taints that the pod didn't tolerate");
    }

    private boolean isRepelledByPressure(PodSpec spec, PodRequirements required) {
        return !spec.isCritical() && (node.diskPressure() || (node.memoryPressure() && spec.isBestEffort()
                && !Toleration.tolerated(required.tolerations(), MEMORY_PRESSURE)));
    }

    private List<String> pressures() {
        return Stream.of(node.memoryPressure() ? "MemoryPressure" : "", node.diskPressure() ? "DiskPressure" : "")
                .filter(condition -> !condition.isEmpty()).toList();
    }

    private @Nullable PodFailure lack(PodSpec spec, boolean skipExtended) {
        long slots = node.allocatable().getOrDefault(PODS, 0L);
        if (pods.size() > slots) {
            long used = others().count();
            if (used >= slots) {
                return outOf(PODS, 1, used, slots);
            }
        }
        for (PodSpec.Request request : spec.requests()) {
            boolean ignored = isExtended(request) && (skipExtended || isUnlisted(request));
            PodFailure lack = ignored ? null : lack(request);
            if (lack != null) {
                return lack;
            }
        }
        return null;
    }

    /** Records an event for each extended resource that a kubelet ignores because the node does not list it. */
    void reportUnlistedResources(PodSpec spec, PodRequirements required) {
        for (PodSpec.Request request : spec.requests()) {
            if (isExtended(request) && isUnlisted(request) && !required.claimsExtendedResources()) {
                pod.node().events.warning(pod.pod(), "ExtendedResourceIgnored", "The node does not list the resource "
                        + request.resource() + ". As with a kubelet, the pod runs without it");
            }
        }
    }

    /** Returns why the node has no room for the resized spec of the pod, or empty if it has. */
    String checkResize(PodSpec spec) {
        return spec.requests().stream().filter(request -> !isExtended(request)).map(this::lack)
                .filter(Objects::nonNull).map(PodFailure::message).findFirst().orElse("");
    }

    private static boolean isExtended(PodSpec.Request request) {
        return request.resource().indexOf('/') >= 0;
    }

    private boolean isUnlisted(PodSpec.Request request) {
        return !node.allocatable().containsKey(request.resource());
    }

    private @Nullable PodFailure lack(PodSpec.Request request) {
        long used = 0;
        for (PodWorker other : pods) {
            if (isOther(other)) {
                used += other.allocated().requested(request.resource());
            }
        }
        long capacity = node.allocatable().getOrDefault(request.resource(), 0L);
        return request.amount() > capacity - used ? outOf(request.resource(), request.amount(), used, capacity) : null;
    }

    private static PodFailure outOf(String resource, long requested, long used, long capacity) {
        return new PodFailure("OutOf" + resource, "Node didn't have enough resource: " + resource + ", requested: "
                + requested + ", used: " + used + ", capacity: " + capacity);
    }

    private boolean isTaken(List<HostPort> ports) {
        Set<HostPort> taken = others().flatMap(other -> other.allocated().hostPorts().stream())
                .flatMap(port -> port.claims().stream()).collect(Collectors.toSet());
        return ports.stream().flatMap(port -> port.conflicts().stream()).anyMatch(taken::contains);
    }

    private boolean toleratesTaints(PodRequirements required) {
        for (NodeView.Taint taint : node.taints()) {
            if (taint.effect().equals(Taint.Effect.NO_EXECUTE.text()) && !Toleration.tolerated(required.tolerations(),
                    new Taint(taint.key(), taint.value(), Taint.Effect.NO_EXECUTE))) {
                return false;
            }
        }
        return true;
    }

    private Stream<PodWorker> others() {
        return pods.stream().filter(this::isOther);
    }

    private boolean isOther(PodWorker other) {
        return !other.equals(pod) && other.holdsResources();
    }
}
