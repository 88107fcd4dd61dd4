package io.myriad.apiserver.aggregation;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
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
    static final GroupVersionResource PODS = new GroupVersionResource("", "v1", "pods");
    static final GroupVersionResource NODES = new GroupVersionResource("", "v1", "nodes");
    private static final String WINDOW = "15s";

    /** The aggregated API that is published while no metrics server is available. */
    static final Extension EXTENSION = Extension.simulated(GROUP, VERSION, 100,
            List.of(resource("nodes", "NodeMetrics", false, "get", "list"),
                    resource("pods", "PodMetrics", true, "get", "list")));

    private final ObjectLookup lookup;
    private final SimulatedPods simulated;
    private final InstantSource clock;
    private final ObjectLookup.Summaries<PodUsage> pods = new ObjectLookup.Summaries<>(PodUsage::of);

    private final ObjectLookup.Summaries<Measured> nodes = new ObjectLookup.Summaries<>(Measured::of);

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
        Sample sample = new Sample();
        ObjectNode metrics;
        if (resource.equals("nodes")) {
            ObjectNode node = lookup.cached(NODES, namespace, name);
            metrics = node == null ? null : sample.node(node);
        } else {
            PodUsage pod = lookup.summary(PODS, namespace, name, pods);
            metrics = pod == null ? null : sample.pod(pod);
        }
        return metrics == null ? null : typed(metrics, resource, "Metrics");
    }

    /** Returns the metrics of all objects that a selector matches. */
    public ObjectNode list(String resource, String namespace, LabelSelector selector) {
        return list(resource, namespace, selector, new Sample());
    }

    /**
     * Lists the metrics of pods for a request with {@link SimulatedUsage#UNLESS_VERSION}.
     *
     * @param known the version of the client's last list
     * @param current the version from {@link UsageVersions}
     */
    public ObjectNode listUnlessUnchanged(String namespace, LabelSelector selector, String known, String current) {
        Sample sample = new Sample();
        if (known.equals(current)) {
            return typed(JsonNodes.FACTORY.objectNode(), "pods", "MetricsList").set(SimulatedUsage.UNCHANGED_AT,
                    sample.timestamp);
        }
        ObjectNode list = list("pods", namespace, selector, sample);
        if (sample.constant && !current.isEmpty()) {
            list.withObjectProperty("metadata").put("resourceVersion", current);
        }
        return list;
    }

    private ObjectNode list(String resource, String namespace, LabelSelector selector, Sample sample) {
        ObjectNode list = typed(JsonNodes.FACTORY.objectNode(), resource, "MetricsList");
        list.putObject("metadata");
        Stream<@Nullable ObjectNode> items = resource.equals("nodes")
                ? lookup.select(NODES, namespace, "", "").stream()
                        .filter(node -> selector.matches(ObjectLookup.labels(node))).map(sample::node)
                : lookup.summaries(PODS, namespace, selector, pods).stream().map(sample::pod);
        items.filter(Objects::nonNull).forEach(list.putArray("items")::add);
        return list;
    }

    private static ObjectNode typed(ObjectNode object, String resource, String suffix) {
        return object.put("kind", (resource.equals("nodes") ? "Node" : "Pod") + suffix).put("apiVersion",
                GROUP + "/" + VERSION);
    }

    /** The metrics at one point in time. */
    private final class Sample {
        private final Instant now = clock.instant();
        private final JsonNode timestamp = JsonNodes.FACTORY.stringNode(Timestamps.format(now));
        /** Whether the usage of the pods so far changes only with a pod or a Node. */
        private boolean constant = true;

        @Nullable
        ObjectNode node(ObjectNode node) {
            if (!simulated.isReachableAndSimulated(node)) {
                return null;
            }
            String name = node.path("metadata").path("name").asString("");
            List<ObjectNode> running = lookup.select(PODS, "", "spec.nodeName", name);
            ObjectNode metrics = described("", name, node.path("metadata").path("labels"));
            ObjectNode usage = metrics.putObject("usage");
            for (SimulatedUsage one : SimulatedUsage.values()) {
                usage.put(one.resource(), one.ofNode(node, running, now).canonical());
            }
            return metrics;
        }

        @Nullable
        ObjectNode pod(PodUsage pod) {
            constant &= pod.shared().constant() != null;
            return pod.running() && isMeasured(pod.node())
                    ? described(pod.namespace(), pod.name(), pod.shared().labels()).set("containers",
                            pod.containers(now))
                    : null;
        }

        private boolean isMeasured(String nodeName) {
            Measured measured = lookup.summary(NODES, "", nodeName, nodes);
            if (measured != Measured.DEPENDS_ON_LEASE) {
                return measured == Measured.YES;
            }
            constant = false;
            ObjectNode node = lookup.cached(NODES, "", nodeName);
            return node != null && simulated.isReachableAndSimulated(node);
        }

        private ObjectNode described(String namespace, String name, JsonNode labels) {
            ObjectNode metrics = JsonNodes.FACTORY.objectNode();
            ObjectNode metadata = metrics.putObject("metadata").put("name", name);
            if (!namespace.isEmpty()) {
                metadata.put("namespace", namespace);
            }
            metadata.set("creationTimestamp", timestamp);
            if (!labels.isEmpty()) {
                metadata.set("labels", labels);
            }
            return metrics.set("timestamp", timestamp).put("window", WINDOW);
        }
    }
}
