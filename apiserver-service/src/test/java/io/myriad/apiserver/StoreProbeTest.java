package io.myriad.apiserver;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

class StoreProbeTest {
    private static final int CHECKS = 20;

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final StoreProbe probe = new StoreProbe(store);

    @Test
    void tellsWhetherTheStoreAnswers() {
        assertThat(probe.answers()).isTrue();
        store.fail(StorageStatus.unavailable("test"));
        assertThat(probe.answers()).isFalse();
        store.fail(null);
        assertThat(probe.answers()).isTrue();
    }

    @Test
    void aStoreThatHangsKeepsNobodyWaitingAndIsAskedOnce() throws Exception {
        CountDownLatch held = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        Thread holder = Thread.ofPlatform().start(() -> {
            synchronized (store) { // every call of the store waits for its lock
                held.countDown();
                try {
                    end.await();
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        });
        try {
            assertThat(held.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(probe.answers()).isFalse();
            long start = System.nanoTime();
            for (int i = 0; i < CHECKS; i++) {
                assertThat(probe.answers()).isFalse();
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start)).as("checks do not add up")
                    .isLessThan(StoreProbe.TIMEOUT.multipliedBy(CHECKS / 2));
        } finally {
            end.countDown();
            holder.join();
        }
        Await.until("the store answers again", probe::answers);
        assertThat(store.revisionRequests()).as("one that hung, and one or two afterwards").isBetween(1, 3);
    }
}
