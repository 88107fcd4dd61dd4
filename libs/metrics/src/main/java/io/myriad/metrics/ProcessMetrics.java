package io.myriad.metrics;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.ToLongFunction;

import com.sun.management.UnixOperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Upstream's process metrics, and the heap's limit and live size in a form that is the same for all collectors. */
public final class ProcessMetrics {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final double NANOS = 1e9;
    private static final long KIBIBYTE = 1024;

    private ProcessMetrics() {}

    /** Registers the metrics. Resident and virtual memory are available on Linux only. */
    public static void register(MeterRegistry registry) {
        Runtime runtime = Runtime.getRuntime();
        FunctionCounter.builder("process_cpu_seconds_total", runtime,
                _ -> system(UnixOperatingSystemMXBean::getProcessCpuTime) / NANOS).register(registry);
        Gauge.builder("process_open_fds", () -> system(UnixOperatingSystemMXBean::getOpenFileDescriptorCount))
                .register(registry);
        Gauge.builder("process_max_fds", () -> system(UnixOperatingSystemMXBean::getMaxFileDescriptorCount))
                .register(registry);
        if (Files.isReadable(STATUS)) {
            Gauge.builder("process_resident_memory_bytes", () -> memory("VmRSS:")).register(registry);
            Gauge.builder("process_virtual_memory_bytes", () -> memory("VmSize:")).register(registry);
        }
        Gauge.builder("myriad_heap_limit_bytes", runtime::maxMemory).register(registry);
        Gauge.builder("myriad_heap_live_bytes", ProcessMetrics::liveBytes).register(registry);
    }

    private static double system(ToLongFunction<UnixOperatingSystemMXBean> value) {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? (double) value.applyAsLong(system)
                : Double.NaN;
    }

    private static double memory(String key) {
        try {
            return kibibytes(Files.readString(STATUS), key);
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /** The value of a line like {@code VmRSS: 1234 kB}, in bytes. */
    static double kibibytes(String status, String key) {
        return status.lines().filter(line -> line.startsWith(key)).findFirst()
                .map(line -> Double.parseDouble(line.replaceAll("\\D", "")) * KIBIBYTE).orElse(Double.NaN);
    }

    /** The sum of what each heap pool held after its last collection. */
    private static long liveBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getType() == MemoryType.HEAP)
                .map(MemoryPoolMXBean::getCollectionUsage).filter(Objects::nonNull).mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
