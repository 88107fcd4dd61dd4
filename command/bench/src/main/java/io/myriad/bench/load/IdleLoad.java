package io.myriad.bench.load;

import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.myriad.bench.ClusterProcesses;
import io.myriad.bench.Figure;
import io.myriad.bench.LoadGenerator;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.Target;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Measures what the processes of a local cluster use without a load. It does not read the server's metrics, because
 * serving them can take more CPU time than a small idle cluster.
 */
final class IdleLoad implements LoadGenerator {
    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        return measure(target.server(), settings);
    }

    static List<Figure> measure(URI server, Settings settings) throws InterruptedException {
        Map<Long, String> names = settings.processNames(server);
        if (names.isEmpty()) {
            throw new UserError("'bench idle' measures processes, and " + server
                    + " is not a running Myriad cluster of this machine: myriad get clusters");
        }
        ClusterProcesses all = new ClusterProcesses(List.copyOf(names.keySet()));
        Map<String, ClusterProcesses> groups = new LinkedHashMap<>(Map.of("all processes", all));
        if (names.size() > 1) {
            names.forEach((pid, name) -> groups.put(name, new ClusterProcesses(List.of(pid))));
        }
        Map<String, Long> startCpuMillis = new LinkedHashMap<>();
        groups.forEach((name, group) -> startCpuMillis.put(name, group.cpuMillis()));
        long startNanos = System.nanoTime();
        Thread.sleep(settings.get(LoadOption.DURATION));
        double seconds = (System.nanoTime() - startNanos) / 1e9;

        List<Figure> figures = new ArrayList<>();
        groups.forEach((name, group) -> {
            long start = startCpuMillis.getOrDefault(name, 0L);
            if (start > 0) {
                figures.add(Figure.of("processor time per second, " + name, (group.cpuMillis() - start) / seconds,
                        Figure.Unit.MILLIS));
            }
        });
        groups.forEach((name, group) -> group.memory(name).ifPresent(figures::add));
        return all.exited() == 0
                ? figures
                : List.of(Figure.of("processes that exited", all.exited(), Figure.Unit.FAILURES));
    }
}
