package io.myriad.benchmarks.sizes;

import java.io.IOException;
import java.lang.management.ManagementFactory;

import com.sun.management.OperatingSystemMXBean;

import io.myriad.benchmarks.processes.Processes;

/** Looks every second at what all processes together have in memory, and ends the run before they take the machine's. */
final class MemoryWatch {
    private static final long PERIOD_MILLIS = 1_000;
    /** What the cluster may take of the machine's memory. Its heaps alone may take 60 %. */
    private static final int LIMIT_PERCENT = 75;

    private final MyriadCluster cluster;
    private final long limitMebibytes = (ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
            .getTotalMemorySize() >> 20) * LIMIT_PERCENT / 100;
    private volatile long peak;

    private MemoryWatch(MyriadCluster cluster) {
        this.cluster = cluster;
    }

    static MemoryWatch start(MyriadCluster cluster) {
        MemoryWatch watch = new MemoryWatch(cluster);
        Thread.ofPlatform().daemon().name("memory").start(watch::run);
        return watch;
    }

    /** Resident MiB of all processes together, at most so far. */
    long peak() {
        return peak;
    }

    private void run() {
        while (true) {
            long now = 0;
            try {
                now = cluster.processes().memory().values().stream().mapToLong(Processes.Memory::now).sum();
            } catch (IOException | java.io.UncheckedIOException e) {
                // One that starts or ends just now.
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
