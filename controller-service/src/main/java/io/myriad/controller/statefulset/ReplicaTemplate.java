package io.myriad.controller.statefulset;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.events.ObjectReference;
import io.myriad.controller.history.Revision;
import io.myriad.controller.pods.PodWriter;

/** Builds the pods of a StatefulSet, each with its own name, identity labels and claims. */
final class ReplicaTemplate {
    static final String INDEX = "apps.kubernetes.io/pod-index";

    private ReplicaTemplate() {}

    /** Builds the pod with the given ordinal from a revision's template. */
    static ObjectNode pod(ObjectReference owner, StatefulSetView set, JsonNode serviceName, Revision revision,
            int ordinal) {
        String name = set.podName(ordinal);
        ObjectNode pod = PodWriter.fromTemplate(owner, revision.template());
        ObjectNode metadata = pod.withObject("metadata").put("name", name);
        identify(metadata.withObject("labels"), name, ordinal);
        metadata.withObject("labels").put(StatefulSetPlan.REVISION, revision.name());
        ObjectNode spec = pod.withObject("spec").put("hostname", name);
        if (serviceName.isString()) {
            spec.set("subdomain", serviceName);
        }
        if (!set.claimTemplates().isEmpty()) {
            spec.set("volumes", volumes(set, spec.path("volumes"), ordinal));
        }
        return pod;
    }

    /** Sets the pod name and pod index labels. */
    static void identify(ObjectNode labels, String name, int ordinal) {
        labels.put(StatefulSetPlan.POD_NAME, name).put(INDEX, Integer.toString(ordinal));
    }

    /** Returns the pod's volumes. Those from claim templates replace pod template volumes of the same name. */
    private static ArrayNode volumes(StatefulSetView set, JsonNode others, int ordinal) {
        ArrayNode volumes = JsonNodes.FACTORY.arrayNode();
        for (JsonNode template : set.claimTemplates()) {
            volumes.addObject().put("name", template.path("metadata").path("name").asString(""))
                    .putObject("persistentVolumeClaim").put("claimName", set.claimName(template, ordinal));
        }
        for (JsonNode volume : others) {
            if (set.claimTemplates().stream()
                    .noneMatch(template -> template.path("metadata").path("name").equals(volume.path("name")))) {
                volumes.add(volume);
            }
        }
        return volumes;
    }
}
