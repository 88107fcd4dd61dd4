package io.myriad.hollow.stats;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** {@code /metrics/cadvisor}: the usage of the node, of each pod and of each container, as cgroups. */
final class CadvisorPage {
    /** The length of a period of the CFS scheduler. */
    private static final double PERIOD_SECONDS = 0.1;
    private static final double PERIOD_MICROS = 100_000;
    private static final double SHARES_PER_CORE = 1_024;
    private static final double SHARES_MIN = 2;

    /** A cgroup. The labels that do not apply to it are empty. */
    private record Cgroup(String container, String id, String image, String name, String namespace, String pod,
            Instant started, NodeStats.Usage usage) {
        String labels(String... more) {
            List<String> all = new ArrayList<>(List.of("container", container));
            all.addAll(List.of(more));
            all.addAll(List.of("id", id, "image", image, "name", name, "namespace", namespace, "pod", pod));
            return Exposition.labels(all.toArray(String[]::new));
        }
    }

    private record Labelled(String labels, NodeStats.Container container) {}

    private final Exposition page = new Exposition();
    private final NodeStats stats;
    private final List<Cgroup> cgroups = new ArrayList<>();
    private final List<Labelled> containers = new ArrayList<>();

    private CadvisorPage(NodeStats stats) {
        this.stats = stats;
        cgroups.add(new Cgroup("", "/", "", "", "", "", stats.started(), stats.usage()));
        for (NodeStats.Pod pod : stats.runningPods()) {
            NodeStats.PodName name = pod.name();
            String qos = name.qosClass().toLowerCase(Locale.ROOT);
            String path = "/kubepods/" + (qos.isEmpty() || qos.equals("guaranteed") ? "" : qos + "/") + "pod"
                    + name.uid();
            cgroups.add(new Cgroup("", path, "", "", name.namespace(), name.name(), pod.started(), pod.usage()));
            for (NodeStats.Container container : pod.containers()) {
                Cgroup cgroup = new Cgroup(container.name(), path + "/" + container.id(), container.image(),
                        container.id(), name.namespace(), name.name(), container.started(), container.usage());
                cgroups.add(cgroup);
                containers.add(new Labelled(cgroup.labels(), container));
            }
        }
    }

    static String of(NodeStats stats) {
        CadvisorPage cadvisor = new CadvisorPage(stats);
        cadvisor.usage();
        cadvisor.limits();
        cadvisor.machine();
        return cadvisor.page.toString();
    }

    private void usage() {
        page.declare("container_cpu_usage_seconds_total", "counter", "CPU time used, in seconds.");
        cgroups.forEach(cgroup -> page.sample(cgroup.labels("cpu", "total"), cgroup.usage.cpuSeconds(), stats.now()));
        gauge("container_memory_usage_bytes", "Memory in use, in bytes.", cgroup -> cgroup.usage.memoryBytes());
        gauge("container_memory_working_set_bytes", "Working set, in bytes.", cgroup -> cgroup.usage.memoryBytes());
        gauge("container_memory_rss", "Resident memory, in bytes.", cgroup -> cgroup.usage.memoryBytes());
        gauge("container_memory_cache", "Page cache, in bytes. Simulated containers have none.", cgroup -> 0);
        gauge("container_memory_swap", "Swap in use, in bytes. Simulated containers have none.", cgroup -> 0);
        gauge("container_start_time_seconds", "Start time, in seconds since the epoch.",
                cgroup -> cgroup.started.getEpochSecond());
        gauge("container_last_seen", "Time of this scrape, in seconds since the epoch.",
                cgroup -> stats.now().getEpochSecond());
    }

    private void gauge(String name, String help, ToDoubleFunction<Cgroup> value) {
        page.declare(name, "gauge", help);
        cgroups.forEach(cgroup -> page.sample(cgroup.labels(), value.applyAsDouble(cgroup), stats.now()));
    }

    private void limits() {
        List<Labelled> limited = containers.stream().filter(one -> one.container.resources().limitCores() > 0
                || one.container.throttling().limitedSeconds() > 0).toList();
        family(limited, "container_cpu_cfs_periods_total", "counter", "Periods in which the CPU limit applied.",
                container -> periods(container.throttling().limitedSeconds()));
        family(limited, "container_cpu_cfs_throttled_periods_total", "counter",
                "Periods in which the container was throttled.",
                container -> periods(container.throttling().throttledSeconds()));
        family(limited, "container_cpu_cfs_throttled_seconds_total", "counter",
                "CPU time that the limit denied, in seconds.", container -> container.throttling().deniedCpuSeconds());
        family(limited, "container_spec_cpu_quota", "gauge", "CPU limit, in microseconds per period.",
                container -> container.resources().limitCores() * PERIOD_MICROS);
        family(containers, "container_spec_cpu_period", "gauge", "Length of a period, in microseconds.",
                container -> PERIOD_MICROS);
        family(containers, "container_spec_cpu_shares", "gauge", "CPU request, in 1,024ths of a core.",
                container -> Math.max(SHARES_MIN,
                        Math.floor(container.resources().requestedCores() * SHARES_PER_CORE)));
        family(containers, "container_spec_memory_limit_bytes", "gauge", "Memory limit in bytes, or 0.",
                container -> container.resources().limitBytes());
    }

    private static double periods(double seconds) {
        return Math.rint(seconds / PERIOD_SECONDS);
    }

    private void family(List<Labelled> members, String name, String type, String help,
            ToDoubleFunction<NodeStats.Container> value) {
        page.declare(name, type, help);
        members.forEach(member -> page.sample(member.labels, value.applyAsDouble(member.container), stats.now()));
    }

    private void machine() {
        page.declare("machine_cpu_cores", "gauge", "CPU capacity of the node.").sample("",
                NodeStats.capacity(stats.node(), "cpu"));
        page.declare("machine_memory_bytes", "gauge", "Memory capacity of the node, in bytes.").sample("",
                NodeStats.capacity(stats.node(), "memory"));
    }
}
