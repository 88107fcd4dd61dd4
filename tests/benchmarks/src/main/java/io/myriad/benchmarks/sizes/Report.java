package io.myriad.benchmarks.sizes;

import java.util.Locale;
import java.util.Map;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.benchmarks.Latencies;
import io.myriad.benchmarks.processes.Processes;

/** Prints the results as a table or as JSON. */
final class Report {
    private final StringBuilder text = new StringBuilder();
    private final ObjectNode tree = JsonNodes.FACTORY.objectNode();

    void created(int nodes, double seconds, Map<String, Processes.Memory> memory) {
        line("%d nodes ready %.1f s after 'create cluster', %d MiB resident", nodes, seconds,
                memory.values().stream().mapToLong(Processes.Memory::now).sum());
        tree.putObject("create").put("nodes", nodes).put("seconds", seconds);
    }

    void loaded(int wanted, PodLoad.Outcome outcome) {
        line("%d of %d pods running after %.1f s: %.0f pods/s, %.1f CPU s, %.2f CPU ms a pod", outcome.running(),
                wanted,
                outcome.seconds(), outcome.podsPerSecond(), outcome.cpuSeconds(), outcome.cpuMillisPerPod());
        line("  running after each second: %s", outcome.runningBySecond());
        tree.putObject("load").put("pods", wanted).put("running", outcome.running()).put("seconds", outcome.seconds())
                .put("podsPerSecond", outcome.podsPerSecond()).put("cpuSeconds", outcome.cpuSeconds())
                .put("cpuMillisPerPod", outcome.cpuMillisPerPod());
    }

    void paused(Latencies pauses) {
        if (pauses.size() > 0) {
            line("  %d pauses of the garbage collector: p99 %.1f ms, longest %.1f ms", pauses.size(),
                    pauses.millis(0.99), pauses.millis(1));
            tree.putObject("pauses").put("count", pauses.size()).put("p99Millis", pauses.millis(0.99))
                    .put("maxMillis", pauses.millis(1));
        }
    }

    void rested(long residentMebibytes, long liveMebibytes, Map<String, Double> coresByProcess) {
        double cores = coresByProcess.values().stream().mapToDouble(Double::doubleValue).sum();
        line("a minute after the peak: %d MiB resident, %.2f times the %d MiB of live objects; %.2f cores in the next minute",
                residentMebibytes, (double) residentMebibytes / liveMebibytes, liveMebibytes, cores);
        coresByProcess.forEach((name, used) -> line("  %6.3f cores  %s", used, name));
        ObjectNode rest = tree.putObject("rest").put("residentMebibytes", residentMebibytes)
                .put("liveMebibytes", liveMebibytes)
                .put("cores", cores);
        coresByProcess.forEach(rest.putObject("coresByProcess")::put);
    }

    void restarted(double seconds, double cpuSeconds) {
        line("ready again %.1f s after 'stop' and 'start', %.1f CPU s", seconds, cpuSeconds);
        tree.putObject("restart").put("seconds", seconds).put("cpuSeconds", cpuSeconds);
    }

    /** Records the memory of each process. {@code together} is the peak total in MiB. */
    void memory(Map<String, Processes.Memory> memory, long together) {
        ObjectNode processes = tree.putObject("memoryMebibytes");
        long now = 0;
        for (Map.Entry<String, Processes.Memory> process : memory.entrySet()) {
            line("  %6d MiB now, %6d MiB at most  %s", process.getValue().now(), process.getValue().peak(),
                    process.getKey());
            processes.putObject(process.getKey()).put("now", process.getValue().now()).put("peak",
                    process.getValue().peak());
            now += process.getValue().now();
        }
        line("  %6d MiB now, %6d MiB at most  in all", now, together);
        processes.putObject("all").put("now", now).put("peak", together);
    }

    private void line(String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values)).append('\n');
        System.err.println("   " + String.format(Locale.ROOT, format, values));
    }

    String table() {
        return text.toString();
    }

    String json() {
        return tree.toPrettyString() + "\n";
    }
}
