package io.myriad.benchmarks.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads the CPU and memory usage of a set of processes from Linux's {@code /proc}.
 *
 * @param pids process IDs by name
 */
public record Processes(Map<String, Long> pids) {
    /** The kernel reports CPU time in hundredths of a second (USER_HZ), regardless of its internal tick rate. */
    private static final double SECONDS_PER_TICK = 0.01;
    /** Field indexes in {@code /proc/PID/stat}, counted from the state, which follows the process name. */
    private static final int USER_TIME_FIELD = 11;
    private static final int SYSTEM_TIME_FIELD = 12;

    /** Returns the CPU seconds, user plus system, of each process. */
    public Map<String, Double> cpuSeconds() throws IOException {
        Map<String, Double> seconds = new LinkedHashMap<>();
        for (Map.Entry<String, Long> process : pids.entrySet()) {
            String stat = Files.readString(Path.of("/proc/" + process.getValue() + "/stat"));
            // The process name is in parentheses and may contain any character.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            seconds.put(process.getKey(), SECONDS_PER_TICK
                    * (Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[SYSTEM_TIME_FIELD])));
        }
        return seconds;
    }

    /** Returns the total CPU seconds of all processes. */
    public double totalCpuSeconds() throws IOException {
        return cpuSeconds().values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Returns the current and peak resident memory of each process. */
    public Map<String, Memory> memory() throws IOException {
        Map<String, Memory> memory = new LinkedHashMap<>();
        for (Map.Entry<String, Long> process : pids.entrySet()) {
            long now = 0;
            long peak = 0;
            for (String line : Files.readAllLines(Path.of("/proc/" + process.getValue() + "/status"))) {
                if (line.startsWith("VmRSS:")) {
                    now = mebibytes(line);
                } else if (line.startsWith("VmHWM:")) {
                    peak = mebibytes(line);
                }
            }
            memory.put(process.getKey(), new Memory(now, peak));
        }
        return memory;
    }

    /** Resets the peaks that {@link #memory} reports. */
    public void resetPeaks() throws IOException {
        for (long pid : pids.values()) {
            Files.writeString(Path.of("/proc/" + pid + "/clear_refs"), "5");
        }
    }

    /** Returns the total resident memory of all processes. */
    public Memory totalMemory() throws IOException {
        Collection<Memory> each = memory().values();
        return new Memory(each.stream().mapToLong(Memory::now).sum(), each.stream().mapToLong(Memory::peak).sum());
    }

    /** Current and peak resident memory in MiB. */
    public record Memory(long now, long peak) {}

    private static long mebibytes(String line) {
        return Long.parseLong(line.replaceAll("[^0-9]", "")) >> 10;
    }
}
