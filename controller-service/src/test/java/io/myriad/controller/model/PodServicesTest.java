package io.myriad.controller.model;

import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PodServicesTest {
    private long nanos;
    private final PodServices services = new PodServices(null, () -> nanos, (key, delay) -> {});

    private long change(long afterMillis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(afterMillis);
        return services.nextDelayMillis();
    }

    @Test
    void batchesOnlyWhileABurstLasts() {
        for (int i = 0; i < PodServices.BURST_CHANGES; i++) {
            assertThat(change(1)).as("a small Deployment becomes ready").isZero();
        }
        for (int i = 0; i < 1_000; i++) {
            assertThat(change(1)).as("a large rollout").isEqualTo(PodServices.BATCH_MILLIS);
        }
        assertThat(change(200)).as("after it").isZero();
    }

    @Test
    void batchesLongerWhileALargeRolloutLasts() {
        for (int i = 0; i < 200; i++) {
            assertThat(change(8)).as("too slow for a burst").isZero();
        }
        for (int i = 0; i < 100; i++) {
            var _ = change(8);
        }
        for (int i = 0; i < 1_000; i++) {
            assertThat(change(8)).isEqualTo(PodServices.ROLLOUT_MILLIS);
        }
        assertThat(services.delayAfterWriteMillis()).isEqualTo(PodServices.ROLLOUT_MILLIS);
        assertThat(change(4_000)).as("after it").isZero();
        assertThat(services.delayAfterWriteMillis()).isEqualTo(PodServices.BATCH_MILLIS);
    }
}
