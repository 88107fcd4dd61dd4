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
 * How full the heap is without garbage. The least of the last few seconds counts: what is allocated while a collection runs
 * is left by it, garbage or not, and fills a small heap now and then. Known after a collection, and forgotten soon: a heap
 * that needs no collection has room, whatever the last one left.
 */
public final class HeapAfterCollection {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int SAMPLES = 8;

    private final LongSupplier nanoTime;
    private final LongSupplier collectionCount;
    private final IntSupplier percentLeft;
    private final RecentLeast percents = new RecentLeast(SAMPLES);
    private long collections;
    private long collectedNanos;

    /**
     * Reads the state of a heap.
     *
     * @param collectionCount how many collections have ended
     * @param percentLeft what the last one has left, as a part of the heap
     */
    HeapAfterCollection(LongSupplier nanoTime, LongSupplier collectionCount, IntSupplier percentLeft) {
        this.nanoTime = nanoTime;
        this.collectionCount = collectionCount;
        this.percentLeft = percentLeft;
        this.collectedNanos = nanoTime.getAsLong() - VALID_NANOS;
    }

    /** The heap of this process. */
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

    /** Takes a sample, and returns the least of the last ones. */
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
