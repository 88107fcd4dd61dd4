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
 */
final class MarkingTrigger implements Runnable {
    private static final long INTERVAL_MILLIS = 250;
    /** An idle process is marked this often, which returns the memory of its last peak. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final double GROWTH = 0.3;
    /** Marking starts early enough to finish before the heap is full: after this share of the remaining room. */
    private static final double ROOM_SHARE = 0.25;

    private final MemoryPoolMXBean old;
    private final long youngBytes;

    private MarkingTrigger(MemoryPoolMXBean old, long youngBytes) {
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
                        .start(new MarkingTrigger(pool, youngBytes)));
    }

    @Override
    public void run() {
        long maxBytes = Runtime.getRuntime().maxMemory();
        // The lowest usage since the last marking. The mixed collections that follow it free the garbage gradually.
        long liveBytes = old.getUsage().getUsed();
        long markedNanos = System.nanoTime();
        try {
            while (true) {
                Thread.sleep(INTERVAL_MILLIS);
                long used = old.getUsage().getUsed();
                liveBytes = Math.min(liveBytes, used);
                if (used > threshold(liveBytes, youngBytes, maxBytes) || System.nanoTime() - markedNanos > IDLE_NANOS) {
                    System.gc(); // concurrent with -XX:+ExplicitGCInvokesConcurrent; returns when marking is complete
                    liveBytes = old.getUsage().getUsed();
                    markedNanos = System.nanoTime();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the usage of the old generation at which marking starts. */
    static long threshold(long liveBytes, long youngBytes, long maxBytes) {
        double growth = Math.max(liveBytes * GROWTH, (double) youngBytes);
        return liveBytes + (long) Math.min(growth, (maxBytes - liveBytes) * ROOM_SHARE);
    }
}
