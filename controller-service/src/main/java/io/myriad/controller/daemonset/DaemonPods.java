package io.myriad.controller.daemonset;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.control.events.ObjectReference;
import io.myriad.controller.pods.PodWriter;

/**
 * Builds the pods of a DaemonSet. Each is pinned to its node by node affinity, so that the scheduler binds it, and
 * tolerates the node condition taints. Has no side effects.
 */
final class DaemonPods {
    /** The label with the hash of a pod's revision. */
    static final String HASH = "controller-revision-hash";
    /** The legacy label with the template generation. */
    static final String GENERATION = "pod-template-generation";
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";

    private record Tolerated(String key, String effect) {}

    private static final List<Tolerated> ALWAYS = List.of(new Tolerated("node.kubernetes.io/not-ready", "NoExecute"),
            new Tolerated("node.kubernetes.io/unreachable", "NoExecute"),
            new Tolerated("node.kubernetes.io/disk-pressure", "NoSchedule"),
            new Tolerated("node.kubernetes.io/memory-pressure", "NoSchedule"),
            new Tolerated("node.kubernetes.io/pid-pressure", "NoSchedule"),
            new Tolerated("node.kubernetes.io/unschedulable", "NoSchedule"));
    private static final Tolerated ON_HOST_NETWORK = new Tolerated("node.kubernetes.io/network-unavailable",
            "NoSchedule");

    private DaemonPods() {}

    /** Returns a pod of the DaemonSet that is not yet pinned to a node. */
    static ObjectNode template(ObjectReference owner, DaemonSetView set, String hash) {
        ObjectNode pod = PodWriter.fromTemplate(owner, set.template().deepCopy());
        ObjectNode labels = pod.withObject("metadata").withObject("labels");
        if (!set.templateGeneration().isEmpty()) {
            labels.put(GENERATION, set.templateGeneration());
        }
        labels.put(HASH, hash);
        pod.set("spec", spec(set.template().path("spec")));
        return pod;
    }

    /** Returns the template's spec with the default daemon tolerations added. */
    static ObjectNode spec(JsonNode template) {
        ObjectNode spec = template.deepCopy().asObject();
        ArrayNode tolerations = spec.withArray("tolerations");
        ALWAYS.forEach(one -> tolerate(tolerations, one));
        if (spec.path("hostNetwork").asBoolean(false)) {
            tolerate(tolerations, ON_HOST_NETWORK);
        }
        return spec;
    }

    /** Adds a toleration, replacing one that differs only in {@code tolerationSeconds}. */
    private static void tolerate(ArrayNode tolerations, Tolerated wanted) {
        ObjectNode toleration = tolerations.objectNode().put("key", wanted.key).put("operator", "Exists").put("effect",
                wanted.effect);
        for (int i = 0; i < tolerations.size(); i++) {
            JsonNode one = tolerations.get(i);
            if (one.path("key").asString("").equals(wanted.key) && one.path("effect").asString("").equals(wanted.effect)
                    && one.path("operator").asString("").equals("Exists") && one.path("value").asString("").isEmpty()) {
                tolerations.set(i, toleration);
                return;
            }
        }
        tolerations.add(toleration);
    }

    /** Returns the pod pinned to a node. It is a shallow copy, since there may be one for each of 10,000 nodes. */
    static ObjectNode on(ObjectNode template, String node) {
        JsonNode spec = template.path("spec");
        ObjectNode affinity = shallow(spec.path("affinity"));
        ObjectNode nodeAffinity = shallow(affinity.path("nodeAffinity"));
        ObjectNode required = JsonNodes.FACTORY.objectNode();
        required.putArray("nodeSelectorTerms").addObject().putArray("matchFields").addObject()
                .put("key", "metadata.name").put("operator", "In").putArray("values").add(node);
        nodeAffinity.set(REQUIRED, required);
        affinity.set("nodeAffinity", nodeAffinity);
        ObjectNode bound = shallow(spec);
        bound.set("affinity", affinity);
        ObjectNode pod = shallow(template);
        pod.set("spec", bound);
        return pod;
    }

    private static ObjectNode shallow(JsonNode node) {
        ObjectNode copy = JsonNodes.FACTORY.objectNode();
        node.properties().forEach(field -> copy.set(field.getKey(), field.getValue()));
        return copy;
    }
}
