package io.myriad.local.lifecycle;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

final class ProgressDeadlineTest {
    private final ProgressDeadline deadline = new ProgressDeadline(Duration.ofSeconds(10), 0);

    @Test
    void startsAgainWithProgress() {
        deadline.observe("snapshot: received 1.2 of 2.6 GiB", 0);
        deadline.observe("snapshot: received 1.3 of 2.6 GiB", SECONDS.toNanos(9));
        deadline.observe("snapshot: received 1.3 of 2.6 GiB", SECONDS.toNanos(15));
        deadline.observe("leader: none", SECONDS.toNanos(16));

        assertThat(deadline.hasPassed(SECONDS.toNanos(19))).isFalse();
        assertThat(deadline.hasPassed(SECONDS.toNanos(20))).isTrue();
    }

    @Test
    void aFailureAtAnotherAddressIsNoProgress() {
        deadline.observe("the lease cannot be acquired: 127.0.0.1:6443: Connection refused", 0);
        deadline.observe("the lease cannot be acquired: 127.0.0.1:6444: Connection refused", SECONDS.toNanos(9));

        assertThat(deadline.hasPassed(SECONDS.toNanos(11))).isTrue();
    }

    @Test
    void endsForAMemberThatNeverCatchesUp() {
        long end = ProgressDeadline.PROGRESS_LIMIT.toSeconds() + 10;
        for (long second = 0; second <= end; second++) {
            deadline.observe("log: " + second + " entries behind", SECONDS.toNanos(second));
        }

        assertThat(deadline.hasPassed(SECONDS.toNanos(end))).isTrue();
    }
}
