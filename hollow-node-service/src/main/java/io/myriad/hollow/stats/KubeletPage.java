package io.myriad.hollow.stats;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

/** A node's {@code /metrics}: those metrics of a kubelet that have a meaning in the simulation. */
final class KubeletPage {
    private static final Pattern VERSION = Pattern.compile("v?(\\d+)\\.(\\d+)");

    private KubeletPage() {}

    static String of(NodeStats stats) {
        Exposition page = process(stats);
        buildInfo(page, stats.node().path("status").path("nodeInfo"));
        page.declare("kubelet_node_name", "gauge", "The name of the node in a label. The value is always 1.")
                .sample(Exposition.labels("node", stats.name()), 1);
        List<NodeStats.Pod> pods = stats.pods();
        String notStatic = Exposition.labels("static", "");
        page.declare("kubelet_desired_pods", "gauge", "Pods that are bound to the node.").sample(notStatic,
                pods.size());
        page.declare("kubelet_active_pods", "gauge", "Pods whose phase is not terminal.").sample(notStatic,
                (double) pods.stream().filter(NodeStats.Pod::active).count());
        page.declare("kubelet_running_pods", "gauge", "Pods that have started and not terminated.").sample("",
                (double) pods.stream().filter(pod -> pod.active() && pod.containers().size() + pod.exited() > 0)
                        .count());
        page.declare("kubelet_running_containers", "gauge", "Containers by state.");
        page.sample(Exposition.labels("container_state", "exited"),
                pods.stream().mapToInt(NodeStats.Pod::exited).sum());
        page.sample(Exposition.labels("container_state", "running"),
                pods.stream().mapToInt(pod -> pod.containers().size()).sum());
        starts(page, stats.starts());
        return page.toString();
    }

    /** Returns {@code /metrics/probes}. Probes are not performed one by one, so there are no results to count. */
    static String probes(NodeStats stats) {
        return process(stats).toString();
    }

    private static Exposition process(NodeStats stats) {
        Exposition page = new Exposition();
        page.declare("process_start_time_seconds", "gauge", "Start of the node's counters, in seconds since the epoch.")
                .sample("", (double) stats.started().getEpochSecond());
        return page;
    }

    private static void buildInfo(Exposition page, JsonNode info) {
        String version = info.path("kubeletVersion").asString("");
        Matcher numbers = VERSION.matcher(version);
        boolean known = numbers.lookingAt();
        page.declare("kubernetes_build_info", "gauge", "The node's kubelet version in labels. The value is always 1.")
                .sample(Exposition.labels("git_version", version, "major", known ? numbers.group(1) : "", "minor",
                        known ? numbers.group(2) : "", "platform",
                        info.path("operatingSystem").asString("") + "/" + info.path("architecture").asString("")), 1);
    }

    private static void starts(Exposition page, NodeStats.Starts starts) {
        page.declare("kubelet_started_pods_total", "counter", "Pods that have started.").sample("",
                (double) starts.pods());
        page.declare("kubelet_started_containers_total", "counter", "Container starts, including restarts.");
        starts.containers()
                .forEach((type, count) -> page.sample(Exposition.labels("container_type", type), count.doubleValue()));
        page.declare("kubelet_pod_start_duration_seconds", "histogram",
                "Time from the node's first sight of a pod until its containers have started.")
                .samples(starts.fromAdmission());
        page.declare("kubelet_pod_start_total_duration_seconds", "histogram",
                "Time from the creation of a pod until its containers have started.").samples(starts.fromCreation());
    }
}
