package io.myriad.apiserver.aggregation;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;
import io.myriad.apiserver.storage.ObjectLookup;
import io.myriad.model.simulation.SimulatedUsage;

/**
 * The custom and external metrics APIs, served from annotations: a custom metric from the object that it describes, an
 * external metric from the autoscaler's Namespace. Thread-safe.
 */
public final class AnnotatedMetrics {
    public static final String CUSTOM = "custom.metrics.k8s.io";
    public static final String EXTERNAL = "external.metrics.k8s.io";
    private static final String CUSTOM_PREFIX = "custom.metrics.myriad.io/";
    private static final String EXTERNAL_PREFIX = "external.metrics.myriad.io/";
    private static final GroupVersionResource NAMESPACES = new GroupVersionResource("", "v1", "namespaces");
    /** The characters of a metric's name that an annotation's key cannot have; underscores take their place. */
    private static final Pattern NOT_IN_KEYS = Pattern.compile("[^\\w.-]");

    /**
     * A resource whose objects custom metrics can describe.
     *
     * @param kind the kind of its objects
     */
    public record Described(GroupVersionResource resource, String kind, boolean namespaced) {}

    /**
     * A request for a custom metric.
     *
     * @param groupResource the resource of the described objects, such as {@code deployments.apps}
     * @param name the name of one object, or {@code *} for all that {@code objects} selects
     * @param series selects the series of the metric, whose values are added up
     */
    public record Query(String namespace, String groupResource, String name, String metric, LabelSelector objects,
            LabelSelector series) {}

    private final ObjectLookup lookup;
    private final Function<String, @Nullable Described> resources;
    private final InstantSource clock;

    /** @param resources finds a served resource by its group resource */
    public AnnotatedMetrics(ObjectLookup lookup, Function<String, @Nullable Described> resources, InstantSource clock) {
        this.lookup = lookup;
        this.resources = resources;
        this.clock = clock;
    }

    /**
     * Returns a MetricValueList.
     *
     * @throws StatusException if a named object does not have the metric, or an annotation is invalid
     */
    public ObjectNode custom(String version, Query query) {
        Described described = resources.apply(query.groupResource);
        if (described == null || described.namespaced == query.namespace.isEmpty()) {
            throw notFound(query.metric, "there is no " + (query.namespace.isEmpty() ? "cluster-scoped" : "namespaced")
                    + " resource " + query.groupResource);
        }
        boolean all = query.name.equals("*");
        ObjectNode list = list("MetricValueList", CUSTOM + "/" + version);
        ArrayNode items = list.putArray("items");
        Instant now = clock.instant();
        for (ObjectNode object : all ? selected(described, query) : List.of(named(described, query))) {
            series(described.kind, object, CUSTOM_PREFIX, query.metric, query.series).stream()
                    .map(series -> series.value().at(now)).reduce(Quantity::plus).ifPresent(value -> {
                        ObjectNode item = items.addObject();
                        describe(item.putObject("describedObject"), described, object);
                        if (version.equals("v1beta1")) {
                            item.put("metricName", query.metric);
                        } else {
                            item.putObject("metric").put("name", query.metric);
                        }
                        item.put("timestamp", Timestamps.format(now)).put("value", value.canonical());
                    });
        }
        if (items.isEmpty() && !all) {
            throw missing(described.kind, query.name, CUSTOM_PREFIX, query.metric, query.series);
        }
        return list;
    }

    private List<ObjectNode> selected(Described described, Query query) {
        boolean pods = query.groupResource.equals("pods");
        return lookup.select(described.resource, query.namespace, "", "").stream()
                .filter(object -> query.objects.matches(ObjectLookup.labels(object))
                        && (!pods || SimulatedUsage.isRunning(object)))
                .toList();
    }

    private ObjectNode named(Described described, Query query) {
        ObjectNode object = lookup.current(described.resource, query.namespace, query.name);
        if (object == null) {
            throw new StatusException(Status.notFound(query.groupResource, query.name));
        }
        return object;
    }

    private static void describe(ObjectNode reference, Described described, JsonNode object) {
        GroupVersionResource resource = described.resource;
        reference.put("kind", described.kind).put("name", object.path("metadata").path("name").asString(""))
                .put("apiVersion", (resource.group().isEmpty() ? "" : resource.group() + "/") + resource.version());
        if (described.namespaced) {
            reference.put("namespace", object.path("metadata").path("namespace").asString(""));
        }
    }

    /**
     * Returns an ExternalMetricValueList with the selected series.
     *
     * @throws StatusException if there are none, or the annotation is invalid
     */
    public ObjectNode external(String version, String namespace, String metric, LabelSelector selector) {
        ObjectNode object = lookup.current(NAMESPACES, "", namespace);
        if (object == null) {
            throw new StatusException(Status.notFound("namespaces", namespace));
        }
        ObjectNode list = list("ExternalMetricValueList", EXTERNAL + "/" + version);
        ArrayNode items = list.putArray("items");
        Instant now = clock.instant();
        for (MetricAnnotation.Series series : series("Namespace", object, EXTERNAL_PREFIX, metric, selector)) {
            ObjectNode item = items.addObject().put("metricName", metric);
            series.labels().forEach(item.putObject("metricLabels")::put);
            item.put("timestamp", Timestamps.format(now)).put("value", series.value().at(now).canonical());
        }
        if (items.isEmpty()) {
            throw missing("Namespace", namespace, EXTERNAL_PREFIX, metric, selector);
        }
        return list;
    }

    private static ObjectNode list(String kind, String apiVersion) {
        ObjectNode list = JsonNodes.FACTORY.objectNode().put("kind", kind).put("apiVersion", apiVersion);
        list.putObject("metadata");
        return list;
    }

    private static String key(String prefix, String metric) {
        return prefix + NOT_IN_KEYS.matcher(metric).replaceAll("_");
    }

    /** Names are compared without case, since client-go lowers that of an external metric. */
    private static List<MetricAnnotation.Series> series(String kind, JsonNode object, String prefix, String metric,
            LabelSelector selector) {
        String key = key(prefix, metric);
        for (Map.Entry<String, JsonNode> annotation : object.path("metadata").path("annotations").properties()) {
            if (annotation.getKey().equalsIgnoreCase(key)) {
                try {
                    return MetricAnnotation.parse(annotation.getValue().asString("")).stream()
                            .filter(series -> selector.matches(series.labels())).toList();
                } catch (IllegalArgumentException e) {
                    throw new StatusException(Status.badRequest("invalid annotation " + annotation.getKey() + " of "
                            + kind + " " + object.path("metadata").path("name").asString("") + ": " + e.getMessage()
                            + "; use a value such as 30, 10..50/10m or {queue=orders} 30"));
                }
            }
        }
        return List.of();
    }

    private static StatusException missing(String kind, String name, String prefix, String metric,
            LabelSelector selector) {
        return notFound(metric, kind + " " + name + " has no annotation " + key(prefix, metric)
                + (selector.isEverything() ? "" : " with a series that matches " + selector));
    }

    private static StatusException notFound(String metric, String why) {
        return new StatusException(new Status(404, StatusReason.NOT_FOUND, "metric " + metric + " not found: " + why,
                Status.notFound("metrics", metric).details()));
    }
}
