package io.myriad.hollow.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code /metrics/resource}: the CPU and memory usage that metrics-server reads. */
final class ResourcePage {
    private ResourcePage() {}

    static String of(NodeStats stats) {
        List<Map.Entry<String, NodeStats.Usage>> containers = new ArrayList<>();
        List<Map.Entry<String, NodeStats.Usage>> pods = new ArrayList<>();
        Exposition page = new Exposition().declare("container_start_time_seconds", "gauge",
                "[STABLE] Start time of the container since unix epoch in seconds");
        for (NodeStats.Pod pod : stats.runningPods()) {
            NodeStats.PodName name = pod.name();
            pods.add(Map.entry(Exposition.labels("namespace", name.namespace(), "pod", name.name()), pod.usage()));
            for (NodeStats.Container container : pod.containers()) {
                String labels = Exposition.labels("container", container.name(), "namespace", name.namespace(), "pod",
                        name.name());
                containers.add(Map.entry(labels, container.usage()));
                page.sample(labels, (double) container.started().getEpochSecond());
            }
        }
        usage(page, "container", containers, stats);
        usage(page, "node", List.of(Map.entry("", stats.usage())), stats);
        usage(page, "pod", pods, stats);
        page.declare("resource_scrape_error", "gauge",
                "[STABLE] 1 if there was an error while getting container metrics, 0 otherwise").sample("", 0);
        return page.toString();
    }

    private static void usage(Exposition page, String kind, List<Map.Entry<String, NodeStats.Usage>> byLabels,
            NodeStats stats) {
        page.declare(kind + "_cpu_usage_seconds_total", "counter",
                "[STABLE] Cumulative cpu time consumed by the " + kind + " in core-seconds");
        byLabels.forEach(one -> page.sample(one.getKey(), one.getValue().cpuSeconds(), stats.now()));
        page.declare(kind + "_memory_working_set_bytes", "gauge",
                "[STABLE] Current working set of the " + kind + " in bytes");
        byLabels.forEach(one -> page.sample(one.getKey(), one.getValue().memoryBytes(), stats.now()));
    }
}
