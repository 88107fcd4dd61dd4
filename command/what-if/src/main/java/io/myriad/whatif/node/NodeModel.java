package io.myriad.whatif.node;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.model.simulation.SimulatedNodes;

/**
 * What new nodes of one pool in one zone are like.
 *
 * @param node a Node without a name
 * @param identityLabels the keys of the labels whose value is each node's own name
 * @param attachments a CSINode, ResourceSlices and static pods, whose metadata is replaced
 */
public record NodeModel(String pool, String zone, ObjectNode node, Set<String> identityLabels,
        List<ObjectNode> attachments) {
    /** A Node to create, and then the objects that belong to it. */
    public record NewNode(String name, ObjectNode node, List<ObjectNode> attachments) {}

    /** Returns a node of this model. It is cordoned, so that DaemonSets get their room before pending pods do. */
    public NewNode named(String name) {
        ObjectNode copy = node.deepCopy().put("apiVersion", "v1").put("kind", "Node");
        ObjectNode labels = copy.withObjectProperty("metadata").put("name", name).withObjectProperty("labels")
                .put(SimulatedNodes.LABEL, "true").put(NodeIdentity.HOSTNAME, name);
        identityLabels.forEach(key -> labels.put(key, name));
        copy.withObjectProperty("spec").put("unschedulable", true);
        return new NewNode(name, copy, attachments.stream().map(object -> attach(object.deepCopy(), name)).toList());
    }

    private static ObjectNode attach(ObjectNode object, String node) {
        ObjectNode spec = object.withObjectProperty("spec");
        switch (object.path("kind").asString("")) {
            case "CSINode" -> object.putObject("metadata").put("name", node);
            case "Pod" -> {
                ObjectNode metadata = object.withObjectProperty("metadata");
                metadata.put("name", metadata.path("name").asString("") + "-" + node);
                spec.put("nodeName", node);
            }
            default -> {
                object.putObject("metadata").put("generateName", node + "-");
                ObjectNode devices = spec.put("nodeName", node).withObjectProperty("pool");
                devices.put("name", node + "/" + devices.path("name").asString(""));
            }
        }
        return object;
    }
}
