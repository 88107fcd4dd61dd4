package io.myriad.bench;

import java.util.List;
import java.util.Optional;

import io.myriad.local.process.ProcessIdentity;

/** The processes of a cluster on this machine. There are no figures if they are unknown, or if one has exited. */
public final class ClusterProcesses {
    private final int count;
    private final List<ProcessIdentity> processes;

    public ClusterProcesses(List<Long> pids) {
        this.count = pids.size();
        this.processes = pids.stream().flatMap(pid -> ProcessIdentity.of(pid).stream()).toList();
    }

    public int exited() {
        return count - (int) processes.stream().filter(ProcessIdentity::isAlive).count();
    }

    /** Returns their CPU time so far; 0 if the operating system does not report it. */
    public long cpuMillis() {
        return processes.stream().mapToLong(process -> process.cpuTime().toMillis()).sum();
    }

    public Optional<Figure> processorTime(String phase, long cpuMillis, int pods) {
        return figure("processor time per pod, " + phase, (double) cpuMillis / pods, Figure.Unit.MILLIS);
    }

    public Optional<Figure> memory(String phase) {
        double bytes = processes.stream().mapToDouble(process -> (double) process.proportionalBytes().orElse(0)).sum();
        return figure("memory, " + phase, bytes / (1 << 20), Figure.Unit.MEBIBYTES);
    }

    public Optional<Figure> figure(String name, double value, Figure.Unit unit) {
        return value > 0 && exited() == 0 ? Optional.of(Figure.of(name, value, unit)) : Optional.empty();
    }
}
