package io.myriad.apiserver.aggregation;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.client.SimulatedPods;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.simulation.SimulatedUsage;

/**
 * The resource metrics API for simulated pods, which have no containers that a metrics server could measure. A pod's
 * usage comes from its annotations, and defaults to half of its requests.
 */
public final class SimulatedMetrics {
    private static final String GROUP = "metrics.k8s.io";
    private static final String VERSION = "v1beta1";
    private static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    private static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final String WINDOW = "15s";

    /** The aggregated API that is published while no metrics server is available. */
    static final Extension EXTENSION = Extension.simulated(GROUP, VERSION, 100,
            List.of(resource("nodes", "NodeMetrics", false, "get", "list"),
                    resource("pods", "PodMetrics", true, "get", "list")));

    private final ObjectLookup lookup;
    private final SimulatedPods simulated;
    private final InstantSource clock;

    public SimulatedMetrics(ObjectLookup lookup, InstantSource clock) {
        this.lookup = lookup;
        this.simulated = new SimulatedPods(lookup);
        this.clock = clock;
    }

    /** Returns an entry of an APIResourceList. */
    static JsonNode resource(String name, String kind, boolean namespaced, String... verbs) {
        ObjectNode resource = JsonNodes.FACTORY.objectNode().put("name", name).put("singularName", "")
                .put("namespaced", namespaced).put("kind", kind);
        List.of(verbs).forEach(resource.putArray("verbs")::add);
        return resource;
    }

    /** Returns the metrics of one object, or null if there are none. */
    public @Nullable ObjectNode get(String resource, String namespace, String name) {
        ObjectNode object = lookup.cached(resource.equals("nodes") ? NODES : PODS, namespace, name);
        ObjectNode metrics = object == null ? null : measure(resource, object);
        return metrics == null ? null : typed(metrics, resource, "Metrics");
    }

    /** Returns the metrics of all objects that a selector matches. */
    public ObjectNode list(String resource, String namespace, LabelSelector selector) {
        ObjectNode list = typed(JsonNodes.FACTORY.objectNode(), resource, "MetricsList");
        list.putObject("metadata");
        ArrayNode items = list.putArray("items");
        for (ObjectNode object : lookup.select(resource.equals("nodes") ? NODES : PODS, namespace, "", "")) {
            ObjectNode metrics = selector.matches(labels(object)) ? measure(resource, object) : null;
            if (metrics != null) {
                items.add(metrics);
            }
        }
        return list;
    }

    private static ObjectNode typed(ObjectNode object, String resource, String suffix) {
        return object.put("kind", (resource.equals("nodes") ? "Node" : "Pod") + suffix).put("apiVersion",
                GROUP + "/" + VERSION);
    }

    static Map<String, String> labels(ObjectNode object) {
        Map<String, String> labels = new HashMap<>();
        object.path("metadata").path("labels")
                .forEachEntry((key, value) -> labels.put(key, value.asString("")));
        return labels;
    }

    private @Nullable ObjectNode measure(String resource, ObjectNode object) {
        return resource.equals("nodes") ? node(object) : pod(object);
    }

    private @Nullable ObjectNode node(ObjectNode node) {
        if (!simulated.isReachableAndSimulated(node)) {
            return null;
        }
        String name = node.path("metadata").path("name").asString("");
        List<ObjectNode> pods = lookup.select(PODS, "", "spec.nodeName", name);
        ObjectNode metrics = described(node);
        ObjectNode usage = metrics.putObject("usage");
        for (SimulatedUsage one : SimulatedUsage.values()) {
            usage.put(one.resource(), one.ofNode(node, pods, clock.instant()).canonical());
        }
        return metrics;
    }

    private @Nullable ObjectNode pod(ObjectNode pod) {
        ObjectNode node = lookup.cached(NODES, "", pod.path("spec").path("nodeName").asString(""));
        if (node == null || !simulated.isReachableAndSimulated(node) || !SimulatedUsage.isRunning(pod)) {
            return null;
        }
        ObjectNode metrics = described(pod);
        ArrayNode containers = metrics.putArray("containers");
        Map<String, ObjectNode> usages = new HashMap<>();
        for (SimulatedUsage one : SimulatedUsage.values()) {
            for (SimulatedUsage.Share share : one.ofContainers(pod)) {
                usages.computeIfAbsent(share.container(),
                        name -> containers.addObject().put("name", name).putObject("usage"))
                        .put(one.resource(), share.at(clock.instant()).canonical());
            }
        }
        return metrics;
    }

    private ObjectNode described(ObjectNode object) {
        ObjectNode metrics = JsonNodes.FACTORY.objectNode();
        JsonNode from = object.path("metadata");
        ObjectNode metadata = metrics.putObject("metadata").put("name", from.path("name").asString(""));
        if (from.has("namespace")) {
            metadata.put("namespace", from.path("namespace").asString(""));
        }
        String now = Timestamps.format(clock.instant());
        metadata.put("creationTimestamp", now);
        if (from.has("labels")) {
            metadata.set("labels", from.get("labels"));
        }
        return metrics.put("timestamp", now).put("window", WINDOW);
    }
}
