package io.myriad.store.server.maintenance;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.myriad.store.server.options.CompactionPace;

import static org.assertj.core.api.Assertions.assertThat;

final class CompactionBatchesTest {

    @Test
    void whoAsksIsToldWhenAllIsGone() throws Exception {
        AtomicInteger left = new AtomicInteger(95);
        List<Integer> batches = new CopyOnWriteArrayList<>();
        try (CompactionBatches compactions = new CompactionBatches(limit -> {
            batches.add(limit);
            return left.addAndGet(-limit) > 0;
        }, new CompactionPace(10, 1))) {
            CompletableFuture<Integer> first = compactions.request().thenApply(removed -> removed ? left.get() : 1);
            compactions.start();
            assertThat(first.get(30, TimeUnit.SECONDS)).isNotPositive();
            assertThat(batches).hasSizeGreaterThanOrEqualTo(10).containsOnly(10);
            left.set(15);
            CompletableFuture<Integer> second = compactions.request().thenApply(removed -> removed ? left.get() : 1);
            assertThat(second.get(30, TimeUnit.SECONDS)).isNotPositive();
        }
    }

    @Test
    void reportsAnErrorAndGoesOn() throws Exception {
        CountDownLatch batches = new CountDownLatch(2);
        try (CompactionBatches compactions = new CompactionBatches(limit -> {
            batches.countDown();
            throw new StackOverflowError("a defect");
        }, new CompactionPace(10, 1))) {
            compactions.start();
            assertThat(compactions.request().get(30, TimeUnit.SECONDS)).isFalse();
            assertThat(batches.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }
}
