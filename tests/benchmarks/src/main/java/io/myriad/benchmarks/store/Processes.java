package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the CPU and memory usage of a set of processes from Linux's {@code /proc}. */
record Processes(List<Long> pids) {
    /** The kernel reports CPU time in hundredths of a second (USER_HZ), regardless of its internal tick rate. */
    private static final double SECONDS_PER_TICK = 0.01;
    /** Field indexes in {@code /proc/PID/stat}, counted from the state, which follows the process name. */
    private static final int USER_TIME_FIELD = 11;
    private static final int SYSTEM_TIME_FIELD = 12;

    /** Returns the total CPU seconds, user plus system, of all processes. */
    double totalCpuSeconds() throws IOException {
        long ticks = 0;
        for (long pid : pids) {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            // The process name is in parentheses and may contain any character.
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            ticks += Long.parseLong(fields[USER_TIME_FIELD]) + Long.parseLong(fields[SYSTEM_TIME_FIELD]);
        }
        return SECONDS_PER_TICK * ticks;
    }

    /** Resets the peaks that {@link #totalMemory} reports. */
    void resetPeaks() throws IOException {
        for (long pid : pids) {
            Files.writeString(Path.of("/proc/" + pid + "/clear_refs"), "5");
        }
    }

    /** Returns the total resident memory of all processes. */
    Memory totalMemory() throws IOException {
        long now = 0;
        long peak = 0;
        for (long pid : pids) {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
                if (line.startsWith("VmRSS:")) {
                    now += mebibytes(line);
                } else if (line.startsWith("VmHWM:")) {
                    peak += mebibytes(line);
                }
            }
        }
        return new Memory(now, peak);
    }

    /** Current and peak resident memory in MiB. */
    record Memory(long now, long peak) {}

    private static long mebibytes(String line) {
        return Long.parseLong(line.replaceAll("[^0-9]", "")) >> 10;
    }
}
