package io.myriad.model.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;

import io.myriad.api.selector.LabelSelector;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.api.selector.NodeTerm;
import io.myriad.api.selector.Requirement;

/**
 * The fields of a StorageClass that binding and scheduling depend on.
 *
 * @param waitsForFirstConsumer whether its claims are bound only when a pod that uses them is scheduled
 * @param allowedTopologies the nodes for which volumes can be provisioned
 * @param isDefault whether claims without a class get this one
 */
public record StorageClass(boolean waitsForFirstConsumer, String provisioner, NodeRequirement allowedTopologies,
        boolean isDefault) {
    /** The provisioner of classes whose volumes are created by an administrator. */
    public static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";
    private static final List<String> DEFAULT_ANNOTATIONS = List.of("storageclass.kubernetes.io/is-default-class",
            "storageclass.beta.kubernetes.io/is-default-class");

    public static StorageClass of(JsonNode storageClass) {
        JsonNode annotations = storageClass.path("metadata").path("annotations");
        return new StorageClass(storageClass.path("volumeBindingMode").asString("").equals("WaitForFirstConsumer"),
                storageClass.path("provisioner").asString(""), topologies(storageClass.path("allowedTopologies")),
                DEFAULT_ANNOTATIONS.stream().anyMatch(name -> annotations.path(name).asString("").equals("true")));
    }

    private static NodeRequirement topologies(JsonNode allowed) {
        if (allowed.isEmpty()) {
            return NodeRequirement.NONE;
        }
        List<NodeTerm> terms = new ArrayList<>();
        for (JsonNode topology : allowed) {
            List<Requirement> labels = new ArrayList<>();
            for (JsonNode expression : topology.path("matchLabelExpressions")) {
                Set<String> values = new TreeSet<>();
                expression.path("values").forEach(value -> values.add(value.asString("")));
                labels.add(new Requirement(expression.path("key").asString(""), Requirement.Operator.IN, values));
            }
            terms.add(new NodeTerm(LabelSelector.of(labels), List.of(), true));
        }
        return new NodeRequirement(LabelSelector.everything(), terms, null);
    }

    /** Whether volumes are provisioned dynamically. */
    public boolean provisions() {
        return !provisioner.isEmpty() && !provisioner.equals(NO_PROVISIONER);
    }
}
