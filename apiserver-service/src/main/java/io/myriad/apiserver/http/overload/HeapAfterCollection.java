package io.myriad.apiserver.http.overload;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Measures heap usage after garbage collection. It reports the minimum of the last few seconds, because memory
 * allocated during a concurrent collection survives it and can briefly fill a small heap. A measurement expires soon: a
 * heap that needs no collection has free space, whatever the last one left.
 */
public final class HeapAfterCollection {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int SAMPLES = 8;

    private final LongSupplier nanoTime;
    private final LongSupplier collectionCount;
    private final IntSupplier percentLeft;
    private final WindowedMinimum percents = new WindowedMinimum(SAMPLES);
    private long collections;
    private long collectedNanos;

    /**
     * @param collectionCount the number of completed collections
     * @param percentLeft the heap usage after the last collection, in percent
     */
    HeapAfterCollection(LongSupplier nanoTime, LongSupplier collectionCount, IntSupplier percentLeft) {
        this.nanoTime = nanoTime;
        this.collectionCount = collectionCount;
        this.percentLeft = percentLeft;
        this.collectedNanos = nanoTime.getAsLong() - VALID_NANOS;
    }

    /** Returns an instance that measures this JVM's heap. */
    public static HeapAfterCollection ofProcess() {
        List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
        List<MemoryPoolMXBean> pools = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP).toList();
        return new HeapAfterCollection(System::nanoTime,
                () -> collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum(),
                () -> percentLeft(pools));
    }

    private static int percentLeft(List<MemoryPoolMXBean> pools) {
        long used = 0;
        for (MemoryPoolMXBean pool : pools) {
            MemoryUsage left = pool.getCollectionUsage();
            used += left == null ? 0 : left.getUsed();
        }
        return (int) (used * 100 / Runtime.getRuntime().maxMemory());
    }

    /** Takes a sample and returns the minimum of the recent ones. */
    public int samplePercent() {
        percents.add(latest());
        return (int) percents.get();
    }

    private int latest() {
        long count = collectionCount.getAsLong();
        long now = nanoTime.getAsLong();
        if (count != collections) {
            collections = count;
            collectedNanos = now;
        } else if (now - collectedNanos >= VALID_NANOS) {
            return 0;
        }
        return percentLeft.getAsInt();
    }
}
