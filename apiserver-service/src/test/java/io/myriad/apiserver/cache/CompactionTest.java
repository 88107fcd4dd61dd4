package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.Compactor;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;

class CompactionTest {
    @Test
    void turnsGoOnAfterOneHasFailed() throws InterruptedException {
        CountDownLatch turns = new CountDownLatch(3);
        try (Storages storages = new Storages(Schema.builtin(), new StorageKeys("/registry/"),
                new InMemoryKeyValueStore(new Random(1)), Map.of(), any -> Map.of(), new SimpleMeterRegistry(),
                CacheFixture.SMALL)) {
            storages.compactEvery(Duration.ofMillis(1), () -> {
                turns.countDown();
                if (turns.getCount() == 1) {
                    throw StorageStatus.unavailable("away");
                }
                return new Compactor.Round(0, Duration.ofMillis(1));
            });
            assertThat(turns.await(10, TimeUnit.SECONDS)).isTrue();
        }
    }
}
