package io.myriad.apiserver.admission.plugin;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.ObjectView;
import io.myriad.apiserver.admission.AdmissionPlugin;
import io.myriad.apiserver.admission.IndexedInformer;

/** Copies the topology labels of the node to a pod when it is bound. */
final class PodTopologyLabels implements AdmissionPlugin {
    private static final List<String> LABELS = List.of("topology.kubernetes.io/zone", "topology.kubernetes.io/region");

    private final IndexedInformer<Map<String, String>> nodes;

    /** @param nodes the topology labels of each node (see {@link #of}), indexed by node name */
    PodTopologyLabels(IndexedInformer<Map<String, String>> nodes) {
        this.nodes = nodes;
    }

    @Override
    public String name() {
        return "PodTopologyLabels";
    }

    @Override
    public Set<Operation> operations() {
        return Set.of(Operation.CREATE);
    }

    @Override
    public void admit(Attributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null || !attributes.resource().groupResource().equals("pods")) {
            return;
        }
        String node = switch (attributes.subresource()) {
            case "" -> object.path("spec").path("nodeName").stringValue("");
            // The labels of a Binding are copied to the pod.
            case "binding" -> object.path("target").path("kind").stringValue("").equals("Node")
                    ? object.path("target").path("name").stringValue("")
                    : "";
            default -> "";
        };
        if (!node.isEmpty()) {
            nodes.byIndex(node).forEach(labels -> labels.forEach(
                    object.withObjectProperty("metadata").withObjectProperty("labels")::put));
        }
    }

    /** Returns the topology labels of a node, or null if it has none. */
    static @Nullable Map<String, String> of(ObjectView node) {
        ObjectView all = node.at("metadata").at("labels");
        Map<String, String> labels = new TreeMap<>();
        for (String label : LABELS) {
            ObjectView value = all.at(label);
            if (value.isPresent()) {
                labels.put(label, value.text());
            }
        }
        return labels.isEmpty() ? null : labels;
    }
}
