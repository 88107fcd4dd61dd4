package io.myriad.control.queue;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class RequeueTest {
    @Test
    void onlyAPositiveDelayRequeues() {
        assertThat(Requeue.after(0)).isEqualTo(Requeue.NONE);
        assertThat(Requeue.after(-1)).isEqualTo(Requeue.NONE);
    }

    @Test
    void theEarlierResultWinsInEitherOrder() {
        Requeue[] earliestFirst = {Requeue.RETRY, Requeue.after(1), Requeue.after(2), Requeue.NONE};
        for (int i = 0; i < earliestFirst.length; i++) {
            for (int j = 0; j < earliestFirst.length; j++) {
                assertThat(earliestFirst[i].orEarlier(earliestFirst[j])).isEqualTo(earliestFirst[Math.min(i, j)]);
            }
        }
    }
}
