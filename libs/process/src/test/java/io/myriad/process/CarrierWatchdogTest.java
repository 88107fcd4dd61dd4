package io.myriad.process;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class CarrierWatchdogTest {
    @Test
    void aVirtualThreadRunsAlthoughAllCarriersAreOccupied() throws Exception {
        VirtualThreadSchedulerMXBean scheduler = ManagementFactory
                .getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int carriers = scheduler.getParallelism();
        CountDownLatch occupied = new CountDownLatch(carriers);
        AtomicBoolean released = new AtomicBoolean();
        try {
            for (int i = 0; i < carriers; i++) {
                Thread.startVirtualThread(() -> {
                    occupied.countDown();
                    while (!released.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            assertThat(occupied.await(30, TimeUnit.SECONDS)).isTrue();

            CarrierWatchdog.check(scheduler, () -> released.set(true), Duration.ofMillis(200));

            assertThat(released).isTrue();
            assertThat(scheduler.getParallelism()).isEqualTo(carriers);
        } finally {
            released.set(true);
        }
    }
}
