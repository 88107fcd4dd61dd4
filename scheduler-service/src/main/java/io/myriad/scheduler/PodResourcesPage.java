package io.myriad.scheduler;

import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import tools.jackson.databind.JsonNode;

import io.myriad.api.quota.PodResources;
import io.myriad.api.value.Quantity;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.ListPage;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.metrics.MetricCatalog;

/**
 * The {@code /metrics/resources} endpoint: the requests and limits of each pod. The scheduler does not cache these
 * fields, so pods are listed from the API server on each scrape.
 */
final class PodResourcesPage implements Supplier<String> {
    static final String PATH = "/metrics/resources";

    private static final int PAGE_PODS = 500;
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    private final ApiClient client;

    PodResourcesPage(ApiClient client) {
        this.client = client;
    }

    @Override
    public String get() {
        StringBuilder requests = new StringBuilder(MetricCatalog.header("kube_pod_resource_request"));
        StringBuilder limits = new StringBuilder(MetricCatalog.header("kube_pod_resource_limit"));
        String next = "";
        do {
            ListPage page = client.list(ApiPath.of(Resources.PODS), Selection.ALL, PAGE_PODS, next);
            for (ApiObject pod : page.items()) {
                JsonNode tree = pod.tree();
                JsonNode spec = tree.path("spec");
                if (!spec.has("nodeName") || !ENDED.contains(tree.path("status").path("phase").asString(""))) {
                    String labels = labels(pod, spec);
                    write("kube_pod_resource_request", labels, PodResources.requests(spec), requests);
                    write("kube_pod_resource_limit", labels, PodResources.limits(spec), limits);
                }
            }
            next = page.continueToken();
        } while (!next.isEmpty());
        return requests.append(limits).toString();
    }

    private static String labels(ApiObject pod, JsonNode spec) {
        return "{namespace=\"" + pod.namespace() + "\",node=\"" + spec.path("nodeName").asString("") + "\",pod=\""
                + pod.name() + "\",priority=\"" + spec.path("priority").asString("") + "\",scheduler=\""
                + spec.path("schedulerName").asString("") + "\",resource=\"";
    }

    private static void write(String metric, String labels, Map<String, Quantity> amounts, StringBuilder out) {
        amounts.forEach((resource, amount) -> {
            if (!amount.isZero()) {
                out.append(metric).append(labels).append(resource).append("\",unit=\"").append(unit(resource))
                        .append("\"} ").append(amount.amount().doubleValue()).append('\n');
            }
        });
    }

    private static String unit(String resource) {
        return switch (resource) {
            case "cpu" -> "cores";
            case "memory", "storage", "ephemeral-storage" -> "bytes";
            default -> resource.startsWith("hugepages-")
                    ? "bytes"
                    : resource.startsWith("attachable-volumes-") ? "integer" : "";
        };
    }
}
