package io.myriad.starter.jvm;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.concurrent.TimeUnit;

import com.sun.management.HotSpotDiagnosticMXBean;

/**
 * Starts G1's concurrent marking when the old generation has grown by a fraction of its live objects.
 *
 * <p>G1's own trigger is a fraction of the committed heap. It marks continuously if that is kept small, and otherwise
 * lets the heap grow to several times the live objects.
 *
 * <p>The fraction follows what the last marking has freed. A heap that grows with live objects, as while caches are
 * loaded, is marked less often than one that fills with garbage.
 *
 * <p>G1 resizes the heap at the end of marking, by ratios that ignore the young generation, and then confines that to the
 * free regions. The ratios are therefore set before each marking, so that the young generation keeps its size.
 *
 * <p>Fixed ratios would save a fifth of the memory, but double the number of collections.
 */
final class MarkingTrigger implements Runnable {
    private static final long INTERVAL_MILLIS = 250;
    /** An idle process is marked this often, which returns the memory of its last peak. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);
    /** The garbage that a marking should find, as a fraction of the live objects. */
    private static final double GARBAGE = 0.15;
    private static final double MIN_GROWTH = 0.2;
    private static final double MAX_GROWTH = 0.5;
    /** Marking starts early enough to finish before the heap is full: after this share of the remaining room. */
    private static final double ROOM_SHARE = 0.25;

    /** The heap is not shrunk for fewer percentage points of excess than this. */
    private static final int FREE_PERCENT_TOLERANCE = 3;
    private static final int MAX_FREE_PERCENT = 90;

    private final HotSpotDiagnosticMXBean vm;
    private final MemoryPoolMXBean old;
    private final long youngBytes;

    private MarkingTrigger(HotSpotDiagnosticMXBean vm, MemoryPoolMXBean old, long youngBytes) {
        this.vm = vm;
        this.old = old;
        this.youngBytes = youngBytes;
    }

    /** Starts the trigger if the process uses G1, and its flags have turned off G1's own. */
    static void start() {
        HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (!vm.getVMOption("InitiatingHeapOccupancyPercent").getValue().equals("100")) {
            return;
        }
        long youngBytes = Long.parseLong(vm.getVMOption("MaxNewSize").getValue());
        ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getName().equals("G1 Old Gen"))
                .findFirst()
                .ifPresent(pool -> Thread.ofPlatform().daemon().name("marking-trigger")
                        .start(new MarkingTrigger(vm, pool, youngBytes)));
    }

    @Override
    public void run() {
        long maxBytes = Runtime.getRuntime().maxMemory();
        // The lowest usage since the last marking. The mixed collections that follow it free the garbage gradually.
        long liveBytes = old.getUsage().getUsed();
        long liveBytesBefore = liveBytes;
        long markedBytes = liveBytes;
        long markedNanos = System.nanoTime();
        try {
            while (true) {
                Thread.sleep(INTERVAL_MILLIS);
                long used = old.getUsage().getUsed();
                liveBytes = Math.min(liveBytes, used);
                double garbageShare = garbageShare(liveBytesBefore, markedBytes, liveBytes);
                boolean grown = used > threshold(liveBytes, garbageShare, youngBytes, maxBytes);
                if (grown || System.nanoTime() - markedNanos > IDLE_NANOS) {
                    // The garbage that marking finds makes room for its share of the next growth.
                    long growth = grown ? threshold(used, garbageShare, youngBytes, maxBytes) - used : 0;
                    mark(vm, youngBytes + (long) (growth * (1 - garbageShare)), used);
                    liveBytesBefore = liveBytes;
                    markedBytes = old.getUsage().getUsed();
                    liveBytes = markedBytes;
                    markedNanos = System.nanoTime();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs concurrent marking, after which the heap has about this much free space. */
    static void mark(HotSpotDiagnosticMXBean vm, long freeBytes, long usedBytes) {
        long percent = Math.min(MAX_FREE_PERCENT, 100 * freeBytes / (usedBytes + freeBytes));
        vm.setVMOption("MinHeapFreeRatio", "0"); // the JVM rejects a maximum below the current minimum
        vm.setVMOption("MaxHeapFreeRatio", Long.toString(percent + FREE_PERCENT_TOLERANCE));
        vm.setVMOption("MinHeapFreeRatio", Long.toString(percent));
        System.gc(); // concurrent with -XX:+ExplicitGCInvokesConcurrent; returns when marking is complete
    }

    /** Returns how much of the old generation's growth up to the last marking was garbage, from 0 to 1. */
    static double garbageShare(long liveBytesBefore, long markedBytes, long liveBytes) {
        return liveBytes <= liveBytesBefore ? 1 : (double) (markedBytes - liveBytes) / (markedBytes - liveBytesBefore);
    }

    /** Returns the usage of the old generation at which marking starts. */
    static long threshold(long liveBytes, double garbageShare, long youngBytes, long maxBytes) {
        double fraction = Math.clamp(GARBAGE / garbageShare, MIN_GROWTH, MAX_GROWTH);
        double growth = Math.max(liveBytes * fraction, (double) youngBytes);
        return liveBytes + (long) Math.min(growth, (maxBytes - liveBytes) * ROOM_SHARE);
    }
}
