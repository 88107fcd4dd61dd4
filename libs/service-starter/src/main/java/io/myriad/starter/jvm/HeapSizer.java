package io.myriad.starter.jvm;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.Objects;
import java.util.stream.Stream;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the heap near the size of what is live, by setting {@code SoftMaxHeapSize} while the process runs.
 *
 * <p>
 * The collector itself uses all of {@code -Xmx} before it collects, since it cannot know that others want the memory. The size
 * follows the live objects, and the allocation rate: collections have the same distance in time under any load. The collector exceeds
 * it when it must, so a size that is too small costs processor time, but never fails an allocation.
 */
public final class HeapSizer implements Runnable {
    /** When the rate rises, one collection follows another until the size does too. */
    private static final long INTERVAL_MILLIS = 250;
    private static final long MIN_BYTES = 96L << 20;
    /** Room for old objects that have died since the last collection of all. */
    private static final double LIVE_FACTOR = 1.2;
    /** How long the room for new objects lasts at least. */
    private static final double ALLOCATION_SECONDS = 4;
    /**
     * How long it lasts where that takes no more than a share of what is live. At rest most objects last for the ten seconds
     * between two renewals of a Lease: collected more often, they are copied, and then die among the old ones.
     */
    private static final double REST_SECONDS = 15;
    private static final double REST_SHARE = 0.5;
    /** Over what time the rate is averaged: within an interval it can be several times as high, even at rest. */
    private static final double AVERAGE_SECONDS = 2;
    /** How long a higher rate counts: 5 % of it are left after a quarter of a minute. */
    private static final double RATE_SECONDS = 5;
    /** A peak is over when the rate has fallen to this share of what it was at the last collection of all objects. */
    private static final double PEAK_END = 0.25;
    /** Nor is it before the process uses less than this share of the processors: a collection would slow it down. */
    private static final double PEAK_END_LOAD = 0.5;
    /** Smaller changes aren't worth a new size. */
    private static final double STEP = 0.05;

    private final HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final GarbageCollectorMXBean majors;
    private final GarbageCollectorMXBean minors;
    private final long maxBytes = Runtime.getRuntime().maxMemory();

    private HeapSizer(GarbageCollectorMXBean majors, GarbageCollectorMXBean minors) {
        this.majors = majors;
        this.minors = minors;
    }

    /** Begins, if the process's collector is one that adapts: ZGC. To be called once in a process. */
    public static void start() {
        GarbageCollectorMXBean majors = collector("ZGC Major Cycles");
        GarbageCollectorMXBean minors = collector("ZGC Minor Cycles");
        if (majors != null && minors != null) {
            Thread.ofPlatform().daemon().name("heap-sizer").start(new HeapSizer(majors, minors));
        }
    }

    private static @Nullable GarbageCollectorMXBean collector(String name) {
        return ManagementFactory.getPlatformMXBeans(GarbageCollectorMXBean.class).stream()
                .filter(bean -> bean.getName().equals(name)).findFirst().orElse(null);
    }

    @Override
    public void run() {
        long size = maxBytes;
        long allocated = threads.getTotalThreadAllocatedBytes();
        long measuredNanos = System.nanoTime();
        double average = 0;
        double bytesPerSecond = 0;
        double rateAtMajor = 0;
        long majorsSeen = 0;
        try {
            while (true) {
                Thread.sleep(INTERVAL_MILLIS);
                long now = threads.getTotalThreadAllocatedBytes();
                long nowNanos = System.nanoTime(); // a collection takes longer than an interval
                double seconds = (nowNanos - measuredNanos) / 1e9;
                average += ((now - allocated) / seconds - average) * (1 - Math.exp(-seconds / AVERAGE_SECONDS));
                bytesPerSecond = Math.max(average, bytesPerSecond * Math.exp(-seconds / RATE_SECONDS));
                allocated = now;
                measuredNanos = nowNanos;
                if (majors.getCollectionCount() != majorsSeen) {
                    rateAtMajor = bytesPerSecond;
                } else if (isAfterPeak(rateAtMajor, bytesPerSecond, system.getProcessCpuLoad())) {
                    System.gc();
                    rateAtMajor = 0;
                }
                majorsSeen = majors.getCollectionCount();
                long wanted = size(liveBytes(), bytesPerSecond, maxBytes);
                if (Math.abs(wanted - size) > size * STEP) {
                    size = wanted;
                    vm.setVMOption("SoftMaxHeapSize", Long.toString(size));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether what was live at the last collection of all objects says little about now. At rest the next one may be half an hour
     * away, and until then the heap would be as large as at the peak.
     */
    static boolean isAfterPeak(double rateAtMajor, double bytesPerSecond, double processorLoad) {
        return bytesPerSecond < rateAtMajor * PEAK_END && processorLoad < PEAK_END_LOAD;
    }

    static long size(long liveBytes, double bytesPerSecond, long maxBytes) {
        double rest = Math.min(bytesPerSecond * REST_SECONDS, liveBytes * REST_SHARE);
        double size = liveBytes * LIVE_FACTOR + Math.max(bytesPerSecond * ALLOCATION_SECONDS, rest);
        return Math.clamp((long) size, Math.min(MIN_BYTES, maxBytes), maxBytes);
    }

    /**
     * What the last collection of all objects has left, or the last one of young objects if that is less: the first takes
     * seconds, and also leaves what was allocated meanwhile.
     */
    private long liveBytes() {
        return Stream.of(majors, minors).map(GarbageCollectorMXBean::getLastGcInfo).filter(Objects::nonNull)
                .mapToLong(last -> last.getMemoryUsageAfterGc().values().stream().mapToLong(MemoryUsage::getUsed).sum())
                .min().orElse(0);
    }
}
