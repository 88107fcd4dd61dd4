package io.myriad.controller.podautoscaler;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.github.benmanes.caffeine.cache.Cache;
import com.google.common.collect.Maps;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.cache.Caches;
import io.myriad.api.value.GoDuration;
import io.myriad.api.value.Quantity;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.client.TransportException;
import io.myriad.model.simulation.SimulatedUsage;

/**
 * A client for the resource, custom and external metrics APIs. These are served by add-ons such as metrics-server,
 * Prometheus adapters and KEDA; without them, autoscalers report an error.
 */
final class MetricsClient {
    private static final GroupVersionResource POD_METRICS = new GroupVersionResource("metrics.k8s.io", "v1beta1",
            "pods");
    private static final String CUSTOM = "custom.metrics.k8s.io";
    /** In order of preference. prometheus-adapter registers only the second by default. */
    private static final List<String> CUSTOM_VERSIONS = List.of("v1beta2", "v1beta1");
    private static final String EXTERNAL = "external.metrics.k8s.io";
    private static final String EXTERNAL_VERSION = "v1beta1";
    private static final long WINDOW_SECONDS = 60;
    /** The number of pods whose last usage is kept: above that of the largest cluster. */
    private static final int REMEMBERED_PODS_MAX = 500_000;
    private static final String NO_VERSION = "none";

    private record Query(String namespace, String selector, String resource, String container) {}

    private record Listed(String version, Map<String, Usage> usages) {}

    private final ApiClient client;
    private final Discovery discovery;
    /** The last lists of simulated metrics; see {@link SimulatedUsage#UNLESS_VERSION}. */
    private final Cache<Query, Listed> lists = Caches.withMaximumWeight(REMEMBERED_PODS_MAX,
            (_, listed) -> 1 + listed.usages.size());

    MetricsClient(ApiClient client, Discovery discovery) {
        this.client = client;
        this.discovery = discovery;
    }

    /**
     * Returns the resource usage by pod name, omitting pods with incomplete metrics.
     *
     * @param container the only container to count, or empty for all
     */
    Map<String, Usage> resource(String namespace, String selector, String resource, String container)
            throws MetricException {
        Query query = new Query(namespace, selector, resource, container);
        Listed known = lists.getIfPresent(query);
        ObjectNode answer = get(List.of(ApiPath.of(POD_METRICS).in(namespace)), Map.of("labelSelector", selector,
                SimulatedUsage.UNLESS_VERSION, known == null ? NO_VERSION : known.version), "resource");
        if (known != null && answer.has(SimulatedUsage.UNCHANGED_AT)) {
            Instant time = Timestamps.parse(answer.path(SimulatedUsage.UNCHANGED_AT).asString());
            return Maps.transformValues(known.usages, usage -> new Usage(usage.milli(), time, usage.window()));
        }
        Map<String, Usage> usages = usages(items(answer, "resource"), resource, container);
        String version = answer.path("metadata").path("resourceVersion").asString("");
        if (!version.isEmpty()) {
            lists.put(query, new Listed(version, usages));
        }
        return usages;
    }

    private static Map<String, Usage> usages(JsonNode items, String resource, String container) {
        Map<String, Usage> usages = new HashMap<>();
        for (JsonNode pod : items) {
            long sum = 0;
            boolean known = false;
            for (JsonNode one : pod.path("containers")) {
                if (container.isEmpty() || one.path("name").asString("").equals(container)) {
                    JsonNode usage = one.path("usage").path(resource);
                    known = usage.isString();
                    if (!known) {
                        break;
                    }
                    sum += Quantity.parse(usage.asString()).milliValue();
                }
            }
            if (known) {
                usages.put(pod.path("metadata").path("name").asString(""), new Usage(sum, time(pod),
                        Duration.ofNanos(GoDuration.parse(pod.path("window").asString("0s")))));
            }
        }
        return usages;
    }

    /** Returns a custom metric by pod name. */
    Map<String, Usage> pods(String namespace, String selector, String metric, String metricSelector)
            throws MetricException {
        Map<String, Usage> usages = new HashMap<>();
        for (JsonNode item : custom(namespace, Resources.PODS.groupResource(), "*", metric, selector, metricSelector)) {
            usages.put(item.path("describedObject").path("name").asString(""), new Usage(value(item), time(item),
                    Duration.ofSeconds(item.path("windowSeconds").asLong(item.path("window").asLong(WINDOW_SECONDS)))));
        }
        return usages;
    }

    /** Returns a custom metric of an object, in milli-units. */
    long object(String namespace, JsonNode reference, String metric, String metricSelector) throws MetricException {
        GroupVersionKind kind = GroupVersionKind.of(reference.path("apiVersion").asString(""),
                reference.path("kind").asString(""));
        Discovery.ApiResource resource = discovery.find(kind);
        if (resource == null) {
            throw new MetricException("unable to fetch metrics from custom metrics API: no matches for kind \""
                    + kind.kind() + "\" in version \"" + reference.path("apiVersion").asString("") + "\"");
        }
        return value(custom(namespace, resource.name().groupResource(), reference.path("name").asString(""), metric, "",
                metricSelector).path(0));
    }

    /** Returns the sum of an external metric's values, in milli-units. */
    long external(String namespace, String metric, String metricSelector) throws MetricException {
        GroupVersionResource resource = new GroupVersionResource(EXTERNAL, EXTERNAL_VERSION, metric);
        long sum = 0;
        for (JsonNode item : items(List.of(ApiPath.of(resource).in(namespace)), Map.of("labelSelector", metricSelector),
                "external")) {
            long value = value(item);
            sum = value > 0 && sum > Long.MAX_VALUE - value ? Long.MAX_VALUE : sum + value;
        }
        return sum;
    }

    private JsonNode custom(String namespace, String resource, String name, String metric, String selector,
            String metricSelector) throws MetricException {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("labelSelector", selector);
        query.put("metricLabelSelector", metricSelector);
        return items(CUSTOM_VERSIONS.stream()
                .map(version -> resource.equals("namespaces")
                        ? ApiPath.of(new GroupVersionResource(CUSTOM, version, "metrics")).in(namespace).named(metric)
                        : ApiPath.of(new GroupVersionResource(CUSTOM, version, resource)).in(namespace).named(name)
                                .sub(metric))
                .toList(), query, "custom");
    }

    private JsonNode items(List<ApiPath> paths, Map<String, String> query, String api) throws MetricException {
        return items(get(paths, query, api), api);
    }

    /** @param paths the request's path in each version of the API; the first version that is served is used */
    private ObjectNode get(List<ApiPath> paths, Map<String, String> query, String api) throws MetricException {
        ApiPath path = paths.getFirst();
        try {
            return client.send(ApiRequest.of("GET", path.text()).withQuery(ApiRequest.query(query))).tree();
        } catch (StatusException e) {
            boolean absent = e.status().reason() == StatusReason.NOT_FOUND && (e.status().details() == null
                    || e.status().details().name().isEmpty());
            if (absent && paths.size() > 1) {
                return get(paths.subList(1, paths.size()), query, api);
            }
            throw unable(api, !absent
                    ? String.valueOf(e.getMessage())
                    : path.resource().group().equals(CUSTOM)
                            ? "no custom metrics API (" + CUSTOM + ") registered"
                            : "the server could not find the requested resource (get "
                                    + path.resource().groupResource() + ")");
        } catch (TransportException e) {
            throw unable(api, String.valueOf(e.getMessage()));
        }
    }

    private static JsonNode items(ObjectNode answer, String api) throws MetricException {
        if (answer.path("items").isEmpty()) {
            throw new MetricException("no metrics returned from " + api + " metrics API");
        }
        return answer.path("items");
    }

    private static MetricException unable(String api, String why) {
        return new MetricException("unable to fetch metrics from " + api + " metrics API: " + why);
    }

    private static long value(JsonNode item) {
        return Quantity.parse(item.path("value").asString("0")).milliValue();
    }

    private static Instant time(JsonNode item) {
        JsonNode time = item.path("timestamp");
        return time.isString() ? Timestamps.parse(time.asString()) : Instant.EPOCH;
    }
}
