package io.myriad.benchmarks.sizes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;

import com.sun.management.OperatingSystemMXBean;

import io.myriad.benchmarks.processes.Processes;

/**
 * Samples the total resident memory of all processes every second, and aborts the run before the machine runs out of
 * memory.
 */
final class MemoryMonitor {
    private static final long PERIOD_MILLIS = 1_000;
    /** Percentage of the machine's memory that the cluster may use. Its heaps alone may use 60%. */
    private static final int LIMIT_PERCENT = 75;

    private final MyriadCluster cluster;
    private final long limitMebibytes = (ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
            .getTotalMemorySize() >> 20) * LIMIT_PERCENT / 100;
    private volatile long peak;

    private MemoryMonitor(MyriadCluster cluster) {
        this.cluster = cluster;
    }

    static MemoryMonitor start(MyriadCluster cluster) {
        MemoryMonitor watch = new MemoryMonitor(cluster);
        Thread.ofPlatform().daemon().name("memory").start(watch::run);
        return watch;
    }

    /** Returns the peak total resident memory in MiB. */
    long peak() {
        return peak;
    }

    private void run() {
        while (true) {
            long now = 0;
            try {
                now = cluster.processes().memory().values().stream().mapToLong(Processes.Memory::now).sum();
            } catch (IOException | UncheckedIOException e) {
                // A process is starting or exiting; skip this sample.
            }
            peak = Math.max(peak, now);
            if (now > limitMebibytes) {
                System.err.println("first-sizes: " + now + " MiB in memory are more than " + limitMebibytes);
                System.exit(1);
            }
            try {
                Thread.sleep(PERIOD_MILLIS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
