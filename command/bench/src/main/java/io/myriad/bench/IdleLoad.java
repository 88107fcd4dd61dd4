package io.myriad.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * Measures what a cluster uses without a load: its API server from that server's metrics, and all its processes if they
 * run on this machine.
 */
final class IdleLoad implements LoadGenerator {
    @Override
    public List<Figure> run(Target target, Settings settings, Progress.Step step) throws InterruptedException {
        ClusterProcesses processes = new ClusterProcesses(settings.processes(target.server()));
        Optional<ServerUsage> before = target.usage();
        long startCpuMillis = processes.cpuMillis();
        long startNanos = System.nanoTime();
        Thread.sleep(settings.get(LoadOption.DURATION));
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        long cpuMillis = processes.cpuMillis() - startCpuMillis;

        List<Figure> figures = new ArrayList<>();
        if (processes.exited() > 0) {
            figures.add(Figure.of("processes that exited", processes.exited(), Figure.Unit.FAILURES));
        } else if (startCpuMillis > 0) {
            figures.add(Figure.of("processor time per second, all processes", cpuMillis / seconds, Figure.Unit.MILLIS));
            processes.memory("all processes").ifPresent(figures::add);
        }
        before.ifPresent(first -> target.usage().ifPresent(last -> figures.addAll(last.since(first, seconds))));
        if (figures.isEmpty()) {
            throw new UserError("nothing was measured: " + target.server() + " is not a cluster of this machine, and "
                    + "its CPU time cannot be read from /metrics: kubectl get --raw /metrics");
        }
        return figures;
    }
}
