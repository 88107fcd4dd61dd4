package io.myriad.process;

import java.time.Duration;

import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Adds carrier threads while no virtual thread gets to run. A virtual thread that loads a class is pinned to its carrier.
 * If all carriers wait like that for a monitor whose next owner is an unmounted virtual thread, the JVM hangs for good.
 * That is likeliest with few cores and without a startup cache.
 */
public final class CarrierWatchdog {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int EXTRA_CARRIERS_MAX = 16;

    private CarrierWatchdog() {}

    /** Call it before the first virtual thread starts, since it has to load classes too. */
    public static void start() {
        VirtualThreadSchedulerMXBean scheduler = Carriers.SCHEDULER;
        Runnable probe = () -> {};
        Thread.ofPlatform().daemon().name("carrier-watchdog").start(() -> {
            try {
                while (true) {
                    check(scheduler, probe, INTERVAL);
                    Thread.sleep(INTERVAL);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Returns when a new virtual thread has run, with as many carriers as before. */
    static void check(VirtualThreadSchedulerMXBean scheduler, Runnable probe, Duration patience)
            throws InterruptedException {
        int normal = scheduler.getParallelism();
        int extra = 0;
        // The scheduler creates a carrier only when a task is submitted, so each attempt needs a thread of its own.
        while (!Thread.startVirtualThread(probe).join(patience) && extra < EXTRA_CARRIERS_MAX) {
            scheduler.setParallelism(normal + ++extra);
        }
        if (extra > 0) {
            scheduler.setParallelism(normal);
        }
    }
}
