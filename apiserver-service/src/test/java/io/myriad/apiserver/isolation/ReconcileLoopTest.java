package io.myriad.apiserver.isolation;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.apiserver.storage.StorageStatus;

import static org.assertj.core.api.Assertions.assertThat;
@Timeout(60)
final class ReconcileLoopTest {
    @Test
    void aFailedTaskIsRetriedAndATriggerRunsItAgain() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        BlockingQueue<Integer> completed = new LinkedBlockingQueue<>();
        try (ReconcileLoop loop = new ReconcileLoop("test", Duration.ofMillis(1), () -> {
            switch (runs.incrementAndGet()) {
                case 1 -> throw StorageStatus.unavailable("away");
                case 2 -> throw new StackOverflowError();
                default -> completed.add(runs.get());
            }
            return ReconcileLoop.UNTIL_TRIGGERED;
        })) {
            loop.start();
            assertThat(completed.take()).isEqualTo(3);
            loop.trigger();
            assertThat(completed.take()).isEqualTo(4);
        }
    }
}
