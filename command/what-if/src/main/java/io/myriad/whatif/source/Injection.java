package io.myriad.whatif.source;

import java.util.List;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;

/**
 * What a running pod has beyond its template, typically from mutating webhooks: containers, larger requests and
 * constraints. A new pod gets them unless its own template has changed that field. Immutable.
 *
 * @param template the spec of the pod template
 * @param running the spec of the pod
 */
record Injection(JsonNode template, JsonNode running) {
    private static final List<String> CONTAINER_LISTS = List.of("initContainers", "containers");
    private static final List<String> AFFINITIES = List.of("nodeAffinity", "podAffinity", "podAntiAffinity");

    /** Adds them to the spec of a new pod. */
    void applyTo(ObjectNode spec) {
        for (String list : CONTAINER_LISTS) {
            for (JsonNode container : running.path(list)) {
                JsonNode declared = named(template.path(list), container);
                JsonNode present = named(spec.path(list), container);
                if (declared.isMissingNode() && present.isMissingNode()) {
                    // Mounts and variables would refer to volumes and objects that the pod may lack.
                    ObjectNode sidecar = container.deepCopy().asObject()
                            .remove(List.of("volumeMounts", "volumeDevices", "env", "envFrom"));
                    sidecar.withObjectProperty("resources").remove("claims");
                    spec.withArrayProperty(list).add(sidecar);
                } else if (present instanceof ObjectNode own) {
                    raiseRequests(declared, container, own);
                }
            }
        }
        raiseRequests(template, running, spec);
        addConstraints(spec);
    }

    private static JsonNode named(JsonNode containers, JsonNode like) {
        return containers.valueStream().filter(one -> one.path("name").equals(like.path("name"))).findFirst()
                .orElseGet(JsonNodes.FACTORY::missingNode);
    }

    /** The arguments are containers, or pod specs for pod-level resources. */
    private static void raiseRequests(JsonNode declared, JsonNode actual, ObjectNode own) {
        actual.path("resources").path("requests").forEachEntry((name, amount) -> {
            Quantity wanted = request(declared, name);
            if (request(own, name).compareTo(wanted) == 0 && request(actual, name).compareTo(wanted) > 0) {
                ObjectNode resources = own.withObjectProperty("resources");
                resources.withObjectProperty("requests").set(name, amount);
                JsonNode limit = actual.path("resources").path("limits").path(name);
                if (limit.isMissingNode()) {
                    resources.withObjectProperty("limits").remove(name);
                } else {
                    resources.withObjectProperty("limits").set(name, limit);
                }
            }
        });
    }

    private static Quantity request(JsonNode container, String name) {
        JsonNode resources = container.path("resources");
        return Quantity
                .parse(resources.path("requests").path(name)
                        .asString(resources.path("limits").path(name).asString("0")));
    }

    private void addConstraints(ObjectNode spec) {
        for (JsonNode toleration : running.path("tolerations")) {
            // Admission and the DaemonSet controller add those of Kubernetes' own taints.
            if (!toleration.path("key").asString("").startsWith("node.kubernetes.io/")
                    && Stream.of(template, spec).flatMap(one -> one.path("tolerations").valueStream())
                            .noneMatch(toleration::equals)) {
                spec.withArrayProperty("tolerations").add(toleration.deepCopy());
            }
        }
        running.path("nodeSelector").forEachEntry((key, value) -> {
            if (!template.path("nodeSelector").has(key)) {
                spec.withObjectProperty("nodeSelector").putIfAbsent(key, value);
            }
        });
        for (String part : AFFINITIES) {
            JsonNode affinity = running.path("affinity").path(part);
            if (!affinity.isEmpty() && !template.path("affinity").has(part)) {
                spec.withObjectProperty("affinity").putIfAbsent(part, affinity.deepCopy());
            }
        }
        if (running.has("topologySpreadConstraints") && !template.has("topologySpreadConstraints")) {
            spec.putIfAbsent("topologySpreadConstraints", running.path("topologySpreadConstraints").deepCopy());
        }
    }
}
