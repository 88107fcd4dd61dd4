package io.myriad.metrics;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

import com.sun.management.UnixOperatingSystemMXBean;

/**
 * Process metrics from the operating system. An unavailable value is -1 and is not written.
 *
 * @param cpuSeconds user and system CPU time
 * @param residentBytes resident memory
 * @param virtualBytes reserved address space
 * @param openFiles open file descriptors
 * @param filesMax the limit on file descriptors
 */
public record ProcessMetrics(double cpuSeconds, long residentBytes, long virtualBytes, long openFiles, long filesMax) {
    private static final Path MEMORY = Path.of("/proc/self/status");
    private static final double NANOS = 1e9;
    private static final long KIBIBYTE = 1024;

    /** Reads the current values. */
    public static ProcessMetrics read() {
        double cpu = -1;
        long open = -1;
        long max = -1;
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
            cpu = system.getProcessCpuTime() / NANOS;
            open = system.getOpenFileDescriptorCount();
            max = system.getMaxFileDescriptorCount();
        }
        String status;
        try {
            status = Files.readString(MEMORY);
        } catch (IOException notLinux) {
            status = "";
        }
        return new ProcessMetrics(cpu, kibibytes(status, "VmRSS:"), kibibytes(status, "VmSize:"), open, max);
    }

    /** The value of a line like {@code VmRSS: 1234 kB}, in bytes. */
    static long kibibytes(String status, String key) {
        return status.lines().filter(line -> line.startsWith(key)).findFirst()
                .map(line -> Long.parseLong(line.replaceAll("\\D", "")) * KIBIBYTE).orElse(-1L);
    }

    /** Appends the available values in Prometheus' text format, under upstream's names. */
    public void write(StringBuilder out) {
        sample(out, "process_cpu_seconds_total",
                cpuSeconds < 0 ? "" : Double.toString(cpuSeconds));
        sample(out, "process_resident_memory_bytes", whole(residentBytes));
        sample(out, "process_virtual_memory_bytes", whole(virtualBytes));
        sample(out, "process_open_fds", whole(openFiles));
        sample(out, "process_max_fds", whole(filesMax));
    }

    private static String whole(long value) {
        return value < 0 ? "" : Long.toString(value);
    }

    private static void sample(StringBuilder out, String name, String value) {
        if (!value.isEmpty()) {
            out.append(MetricCatalog.header(name)).append(name).append(' ').append(value).append('\n');
        }
    }
}
