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
 * Keeps the heap close to the size of the live objects, by setting {@code SoftMaxHeapSize} at run time.
 *
 * <p>By itself, ZGC uses all of {@code -Xmx} before it collects. The soft limit follows the live set and the allocation
 * rate, so that the interval between collections is the same under any load. The collector exceeds it when necessary: a
 * limit that is too low costs CPU time, but never fails an allocation.
 *
 * <p>At rest, the interval is longer than the ten seconds between two Lease renewals, so that most objects die before a
 * collection has to copy them. After a peak, one full collection is triggered, for which ZGC might otherwise wait half
 * an hour.
 */
public final class HeapSizer implements Runnable {
    /**
     * The sampling interval. It is short because collections run back to back until the limit follows a rising
     * allocation rate.
     */
    private static final long INTERVAL_MILLIS = 250;
    private static final long MIN_BYTES = 96L << 20;
    /** Headroom for old objects that have become garbage since the last major collection. */
    private static final double LIVE_FACTOR = 1.2;
    /** The minimum number of seconds of allocation that the headroom covers. */
    private static final double ALLOCATION_SECONDS = 4;
    /**
     * The seconds of allocation that the headroom covers if that takes only a fraction of the live set. In an idle
     * cluster most objects live for the ten seconds between two Lease renewals; more frequent collections would promote
     * them.
     */
    private static final double REST_SECONDS = 15;
    private static final double REST_SHARE = 0.5;
    /** The period over which the allocation rate is averaged; within one interval it can be several times as high. */
    private static final double AVERAGE_SECONDS = 2;
    /** The time constant with which a peak of the allocation rate decays: 5 % remain after 15 seconds. */
    private static final double RATE_SECONDS = 5;
    /**
     * A peak is over when the allocation rate has fallen to this fraction of its value at the last major collection.
     */
    private static final double PEAK_END = 0.25;
    /**
     * A peak is not over while the process uses more than this fraction of the CPUs, since a collection would slow it
     * down.
     */
    private static final double PEAK_END_LOAD = 0.5;
    /** The smallest relative change for which the limit is updated. */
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

    /** Starts adjusting the limit if the process uses ZGC, and otherwise the {@link MarkingTrigger}. Must be called only once. */
    public static void start() {
        GarbageCollectorMXBean majors = collector("ZGC Major Cycles");
        GarbageCollectorMXBean minors = collector("ZGC Minor Cycles");
        if (majors != null && minors != null) {
            Thread.ofPlatform().daemon().name("heap-sizer").start(new HeapSizer(majors, minors));
        } else {
            MarkingTrigger.start();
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
     * Whether the live set of the last major collection is outdated. In an idle process the next one may be half an
     * hour away, and the heap would stay as large as at the peak until then.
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
     * Returns the heap usage after the last major collection, or after the last minor one if that is lower: a major
     * collection takes seconds, and its result includes concurrent allocations.
     */
    private long liveBytes() {
        return Stream.of(majors, minors).map(GarbageCollectorMXBean::getLastGcInfo).filter(Objects::nonNull)
                .mapToLong(last -> last.getMemoryUsageAfterGc().values().stream().mapToLong(MemoryUsage::getUsed).sum())
                .min().orElse(0);
    }
}
