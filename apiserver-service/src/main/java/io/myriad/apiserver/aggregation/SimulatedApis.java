package io.myriad.apiserver.aggregation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.schema.Resource;
import io.myriad.apiserver.informer.LocalInformer;
import io.myriad.apiserver.registry.ResourceCatalog;
import io.myriad.apiserver.registry.ServedResource;
import io.myriad.apiserver.storage.CachedObject;

/**
 * Decides which metrics APIs this server simulates. The custom and external APIs list the metrics that autoscalers use,
 * so that discovery does not have these groups until they are needed. Thread-safe.
 */
public final class SimulatedApis implements AutoCloseable {
    private static final GroupVersionResource AUTOSCALERS = new GroupVersionResource("autoscaling", "v2",
            "horizontalpodautoscalers");
    private static final GroupVersionKind POD = GroupVersionKind.of("v1", "Pod");
    private static final int PRIORITY = 100;

    /** @param described the kind of the objects that a custom metric describes; null for an external metric */
    private record Metric(@Nullable GroupVersionKind described, String name) {}

    private final Supplier<ResourceCatalog.State> catalog;
    private final Map<List<String>, Set<Metric>> byAutoscaler = new ConcurrentHashMap<>();
    private @Nullable LocalInformer informer;

    public SimulatedApis(Supplier<ResourceCatalog.State> catalog) {
        this.catalog = catalog;
    }

    /** Returns the preferred version of a served resource, such as {@code deployments.apps}, or null. */
    public static AnnotatedMetrics.@Nullable Described described(ResourceCatalog.State catalog, String groupResource) {
        return resources(catalog).filter(resource -> resource.name().groupResource().equals(groupResource)).findFirst()
                .map(resource -> new AnnotatedMetrics.Described(resource.name(), resource.kind().kind(),
                        resource.namespaced()))
                .orElse(null);
    }

    private static Stream<Resource> resources(ResourceCatalog.State catalog) {
        return catalog.groups().stream().flatMap(group -> group.versions().values().stream()).flatMap(List::stream);
    }

    /** Starts to watch autoscalers, and calls the listener when the metrics of one change. */
    synchronized void start(Runnable listener) {
        ServedResource served = catalog.get().served(AUTOSCALERS);
        if (served == null) {
            return;
        }
        informer = new LocalInformer(AUTOSCALERS.resource(), served.storage(), new LocalInformer.Handler() {
            @Override
            public void changed(CachedObject object) {
                Set<Metric> metrics = metrics(served.form().decode(object));
                if (metrics.isEmpty()) {
                    removed(object.namespace(), object.name());
                } else if (!metrics.equals(byAutoscaler.put(List.of(object.namespace(), object.name()), metrics))) {
                    listener.run();
                }
            }

            @Override
            public void removed(String namespace, String name) {
                if (byAutoscaler.remove(List.of(namespace, name)) != null) {
                    listener.run();
                }
            }
        }).start();
    }

    private static Set<Metric> metrics(JsonNode autoscaler) {
        Set<Metric> metrics = new HashSet<>();
        for (JsonNode metric : autoscaler.path("spec").path("metrics")) {
            if (metric.has("pods")) {
                metrics.add(new Metric(POD, name(metric.path("pods"))));
            } else if (metric.has("external")) {
                metrics.add(new Metric(null, name(metric.path("external"))));
            } else if (metric.has("object")) {
                JsonNode object = metric.path("object").path("describedObject");
                metrics.add(new Metric(
                        GroupVersionKind.of(object.path("apiVersion").asString("v1"), object.path("kind").asString("")),
                        name(metric.path("object"))));
            }
        }
        return metrics;
    }

    private static String name(JsonNode source) {
        return source.path("metric").path("name").asString("");
    }

    /** Returns the registered APIs together with the simulated ones that they leave room for. */
    List<Extension> with(List<Extension> registered) {
        List<Extension> all = new ArrayList<>(registered);
        String resourceMetrics = SimulatedMetrics.EXTENSION.api().name();
        // An unavailable metrics server may be a simulated pod: serve simulated metrics instead.
        all.removeIf(extension -> extension.api().name().equals(resourceMetrics) && !extension.available());
        if (all.stream().noneMatch(extension -> extension.api().name().equals(resourceMetrics))) {
            all.add(SimulatedMetrics.EXTENSION);
        }
        Map<String, JsonNode> custom = new TreeMap<>();
        Map<String, JsonNode> external = new TreeMap<>();
        byAutoscaler.values().stream().flatMap(Set::stream).distinct().forEach(metric -> {
            GroupVersionKind kind = metric.described;
            if (kind == null) {
                external.put(metric.name,
                        SimulatedMetrics.resource(metric.name, "ExternalMetricValueList", true, "get"));
                return;
            }
            resources(catalog.get()).filter(resource -> resource.kind().equals(kind)).limit(1).forEach(resource -> {
                String name = resource.name().groupResource() + "/" + metric.name;
                custom.put(name, SimulatedMetrics.resource(name, "MetricValueList", resource.namespaced(), "get"));
            });
        });
        Stream.of(Extension.simulated(AnnotatedMetrics.CUSTOM, "v1beta2", 2 * PRIORITY, custom.values()),
                Extension.simulated(AnnotatedMetrics.CUSTOM, "v1beta1", PRIORITY, custom.values()),
                Extension.simulated(AnnotatedMetrics.EXTERNAL, "v1beta1", PRIORITY, external.values()))
                .filter(simulated -> registered.stream()
                        .noneMatch(other -> other.api().group().equals(simulated.api().group())))
                .forEach(all::add);
        return all;
    }

    @Override
    public synchronized void close() {
        if (informer != null) {
            informer.close();
        }
    }
}
