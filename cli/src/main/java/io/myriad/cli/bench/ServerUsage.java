package io.myriad.cli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a server's process uses, as its metrics say. What they do not have is 0.
 *
 * @param cpuSeconds processor time since its start
 * @param residentBytes its memory
 * @param openFiles its file descriptors
 * @param storageBytes the size of its store on disk
 */
record ServerUsage(double cpuSeconds, double residentBytes, double openFiles, double storageBytes) {
    /** Reads Prometheus' text format; empty if it lacks processor time or memory. */
    static Optional<ServerUsage> parse(String metrics) {
        ServerUsage usage = new ServerUsage(sum(metrics, "process_cpu_seconds_total"),
                sum(metrics, "process_resident_memory_bytes"), sum(metrics, "process_open_fds"),
                sum(metrics, "apiserver_storage_size_bytes"));
        return usage.cpuSeconds == 0 || usage.residentBytes == 0 ? Optional.empty() : Optional.of(usage);
    }

    /** The sum over all labels. */
    private static double sum(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name) && (line.charAt(name.length()) == ' ' || line.charAt(name
                        .length()) == '{'))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))).sum();
    }

    /** What the server's process has spent on each of some requests, and on all else meanwhile; empty if it does not say. */
    static Optional<Figure> processorTime(String request, Optional<ServerUsage> before, Optional<ServerUsage> after,
            long requests) {
        return before.flatMap(first -> after.map(last -> Figure.of(request + ", processor time of the server",
                1_000 * (last.cpuSeconds - first.cpuSeconds) / Math.max(requests, 1), Figure.Unit.MILLIS)));
    }

    Figure memory() {
        return Figure.of("memory of the server", residentBytes / (1 << 20), Figure.Unit.MEBIBYTES);
    }

    /** What has to stay the same while a server runs. */
    List<Figure> held() {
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
