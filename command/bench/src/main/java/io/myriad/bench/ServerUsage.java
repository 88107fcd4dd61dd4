package io.myriad.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The resource usage of a server process, from its metrics. A missing metric is 0.
 *
 * @param cpuSeconds its CPU time since it started
 * @param residentBytes its resident memory
 * @param openFiles its number of open file descriptors
 * @param storageBytes the size of its store on disk
 */
public record ServerUsage(double cpuSeconds, double residentBytes, double openFiles, double storageBytes) {
    /** Parses the Prometheus text format. Returns empty if CPU time or memory is missing. */
    static Optional<ServerUsage> parse(String metrics) {
        ServerUsage usage = new ServerUsage(sum(metrics, "process_cpu_seconds_total"),
                sum(metrics, "process_resident_memory_bytes"), sum(metrics, "process_open_fds"),
                sum(metrics, "apiserver_storage_size_bytes"));
        return usage.cpuSeconds == 0 || usage.residentBytes == 0 ? Optional.empty() : Optional.of(usage);
    }

    /** Returns the sum of a metric over all label values. */
    public static double sum(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name) && (line.charAt(name.length()) == ' ' || line.charAt(name
                        .length()) == '{'))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))).sum();
    }

    /** Returns the server's CPU time per request, including its background work; empty if it exposes no such metric. */
    public static Optional<Figure> processorTime(String request, Optional<ServerUsage> before,
            Optional<ServerUsage> after,
            long requests) {
        return before.flatMap(first -> after.map(last -> Figure.of(request + ", processor time of the server",
                1_000 * (last.cpuSeconds - first.cpuSeconds) / Math.max(requests, 1), Figure.Unit.MILLIS)));
    }

    public Figure memory() {
        return Figure.of("memory of the server", residentBytes / (1 << 20), Figure.Unit.MEBIBYTES);
    }

    /** Returns the values that must not grow while a server runs under constant load. */
    public List<Figure> held() {
        List<Figure> figures = new ArrayList<>(List.of(memory()));
        if (openFiles > 0) {
            figures.add(Figure.of("open files of the server", openFiles, Figure.Unit.COUNT));
        }
        if (storageBytes > 0) {
            figures.add(Figure.of("size of the store", storageBytes / (1 << 20), Figure.Unit.MEBIBYTES));
        }
        return figures;
    }
}
