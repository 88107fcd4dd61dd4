package io.myriad.whatif.source;

import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.model.simulation.Assumption;

/**
 * Replaces a pod whose controller does not run in the copy, with the same requests, volumes and constraints.
 *
 * @param original the pod in the source
 */
public record StandIn(Source source, PodInfo original) {
    /** The labels that a pod gets from its node. */
    static final List<String> TOPOLOGY_LABELS = List.of(NodeInfo.ZONE_LABEL, "topology.kubernetes.io/region");

    public static boolean isNeeded(PodInfo pod) {
        return pod.management() == PodInfo.Management.OPERATOR || pod.management() == PodInfo.Management.MISSING;
    }

    /** Whether it has the name of the original, and so cannot exist until that is deleted. */
    public boolean keepsName() {
        return !PodSpecs.hasGeneratedName(source.view(original));
    }

    /** Returns the pod to create. */
    public ObjectNode manifest() {
        ObjectNode pod = source.tree(original).retain("apiVersion", "kind", "metadata", "spec");
        pod.withObjectProperty("metadata").retain(keepsName() ? "name" : "generateName", "namespace", "labels",
                "annotations", "ownerReferences");
        return unscheduled(pod);
    }

    /** Removes what a pod has got since it was submitted, and returns it. */
    public static ObjectNode unscheduled(ObjectNode pod) {
        ObjectNode metadata = pod.withObjectProperty("metadata");
        metadata.withObjectProperty("labels").remove(TOPOLOGY_LABELS);
        metadata.withObjectProperty("annotations").remove(Assumption.ANNOTATION);
        // Admission sets these again, and refuses values that differ from its own.
        pod.withObjectProperty("spec")
                .remove(List.of("nodeName", "priority", "preemptionPolicy", "overhead", "ephemeralContainers"));
        return pod;
    }
}
