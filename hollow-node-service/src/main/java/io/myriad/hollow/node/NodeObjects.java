package io.myriad.hollow.node;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Cidr;
import io.myriad.hollow.model.NodeAddresses;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.NodeState;
import io.myriad.model.simulation.SimulatedNodes;

/** Builds Node manifests, and strategic merge patches of a Node's metadata and spec. */
public final class NodeObjects {
    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
    private static final int LABEL_VALUE_LENGTH_MAX = 63;

    private NodeObjects() {}

    /** Builds the manifest of a default node, without its addresses and conditions. */
    public static ObjectNode node(NodeProfile profile, String name) {
        ObjectNode node = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Node");
        ObjectNode metadata = node.putObject("metadata").put("name", name);
        metadata.putObject("labels").put("beta.kubernetes.io/arch", "amd64").put("beta.kubernetes.io/os", "linux")
                .put(NodeState.ARCH_LABEL, "amd64").put(HOSTNAME_LABEL, name)
                .put(NodeState.OS_LABEL, "linux").put("node.kubernetes.io/instance-type", "hollow")
                .put("beta.kubernetes.io/instance-type", "hollow").put(SimulatedNodes.LABEL, "true");
        metadata.putObject("annotations").put("volumes.kubernetes.io/controller-managed-attach-detach", "true");
        ObjectNode spec = node.putObject("spec");
        if (profile.tainted()) {
            addSimulatedTaint(spec.putArray("taints"));
        }
        ObjectNode status = node.putObject("status");
        for (String field : List.of("capacity", "allocatable")) {
            ObjectNode list = status.putObject(field).put("hugepages-1Gi", "0").put("hugepages-2Mi", "0");
            profile.capacity().forEach((resource, amount) -> list.put(resource, amount.canonical()));
        }
        status.putObject("nodeInfo");
        return node;
    }

    private static void addSimulatedTaint(ArrayNode taints) {
        taints.addObject().put("key", SimulatedNodes.LABEL).put("value", "true").put("effect", "NoSchedule");
    }

    /** Sets the pod CIDRs in a manifest or patch. */
    static void setPodRanges(ObjectNode node, List<Cidr> ranges) {
        ObjectNode spec = node.withObject("spec").put("podCIDR", ranges.getFirst().toString());
        ranges.stream().map(Cidr::toString).forEach(spec.putArray("podCIDRs")::add);
    }

    /** Adds to a patch the CIDRs that the Node's pods use in place of its {@code spec.podCIDRs}. */
    static void replacePodRanges(ObjectNode patch, List<Cidr> ranges) {
        patch.withObject("metadata").withObject("annotations").put(NodeAddresses.POD_RANGES,
                ranges.stream().map(Cidr::toString).collect(Collectors.joining(",")));
    }

    /**
     * Returns a patch that gives an existing Node the label and the taint with which it would have been registered;
     * empty if it has them.
     */
    static ObjectNode registration(NodeProfile profile, NodeState node) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        if (!node.labels().containsKey(SimulatedNodes.LABEL)) {
            patch.putObject("metadata").putObject("labels").put(SimulatedNodes.LABEL, "true");
        }
        if (profile.tainted() && node.taints().stream().noneMatch(taint -> taint.key().equals(SimulatedNodes.LABEL))) {
            ArrayNode taints = patch.putObject("spec").putArray("taints"); // a patch replaces the whole list
            node.taints().forEach(taint -> taints.addObject().put("key", taint.key()).put("value", taint.value())
                    .put("effect", taint.effect()));
            addSimulatedTaint(taints);
            requireVersion(patch, node);
        }
        return patch;
    }

    /** Returns a patch with those labels of every simulated node that a Node lacks; empty if it has them all. */
    static ObjectNode missingLabels(NodeState node) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        Map.of(SimulatedNodes.LABEL, "true", HOSTNAME_LABEL, node.name(), NodeState.OS_LABEL, node.os(),
                NodeState.ARCH_LABEL, node.architecture()).forEach((key, value) -> {
                    if (!node.labels().containsKey(key) && isLabelValue(value)) {
                        patch.withObject("metadata").withObject("labels").put(key, value);
                    }
                });
        return patch;
    }

    private static boolean isLabelValue(String text) {
        return text.length() <= LABEL_VALUE_LENGTH_MAX && text.matches("\\p{Alnum}([-\\w.]*\\p{Alnum})?");
    }

    /** Makes a patch fail with a conflict if the Node has changed since the given state. */
    static void requireVersion(ObjectNode patch, NodeState node) {
        patch.withObject("metadata").put("resourceVersion", Long.toString(node.version()));
    }
}
