package io.myriad.controller.simulatedstorage;

import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.controller.model.Node;

/** Builds the PersistentVolume that is provisioned for a claim. */
final class SimulatedVolume {
    private SimulatedVolume() {}

    static String name(JsonNode claim) {
        return "pvc-" + claim.path("metadata").path("uid").asString("");
    }

    /**
     * Returns a volume with the claim's requested size.
     *
     * @param node the node that the scheduler selected, or null
     */
    static ObjectNode of(JsonNode claim, JsonNode storageClass, @Nullable Node node) {
        ObjectNode volume = JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind",
                "PersistentVolume");
        volume.putObject("metadata").put("name", name(claim)).putObject("annotations")
                .put("pv.kubernetes.io/provisioned-by", SimulatedProvisioner.NAME);
        ObjectNode spec = volume.putObject("spec");
        JsonNode wanted = claim.path("spec");
        spec.putObject("capacity").set("storage", wanted.path("resources").path("requests").path("storage"));
        spec.putObject("csi").put("driver", SimulatedProvisioner.NAME).put("volumeHandle", name(claim));
        spec.set("accessModes", wanted.path("accessModes"));
        ObjectNode reference = spec.putObject("claimRef").put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        for (String field : new String[]{"namespace", "name", "uid", "resourceVersion"}) {
            reference.set(field, claim.path("metadata").path(field));
        }
        spec.put("persistentVolumeReclaimPolicy", storageClass.path("reclaimPolicy").asString("Delete"));
        spec.put("storageClassName", storageClass.path("metadata").path("name").asString(""));
        copy(wanted, spec, "volumeMode");
        copy(wanted, spec, "volumeAttributesClassName");
        copy(storageClass, spec, "mountOptions");
        Map<String, String> topology = VolumeTopology.choose(claim.path("metadata").path("name").asString(""),
                storageClass.path("allowedTopologies"), node == null ? null : node.meta().labels());
        if (!topology.isEmpty()) {
            ArrayNode expressions = spec.putObject("nodeAffinity").putObject("required").putArray("nodeSelectorTerms")
                    .addObject().putArray("matchExpressions");
            topology.forEach(
                    (key, value) -> expressions.addObject().put("key", key).put("operator", "In").putArray("values")
                            .add(value));
        }
        return volume;
    }

    private static void copy(JsonNode from, ObjectNode to, String field) {
        if (from.has(field)) {
            to.set(field, from.path(field));
        }
    }
}
