package io.myriad.store.server.consensus;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class IdleLogTruncatorTest {

    private long now;
    private long files = IdleLogTruncator.WORTHWHILE_BYTES;
    private long written;
    private boolean needed;
    private int released;
    private final IdleLogTruncator idle = new IdleLogTruncator(() -> files, () -> written, () -> needed,
            () -> released++, () -> now);

    private int releasedAfterAnInterval() {
        int before = released;
        now += IdleLogTruncator.INTERVAL_NANOS - 1;
        idle.doWork();
        assertThat(released).isEqualTo(before);
        now++;
        idle.doWork();
        idle.doWork();
        return released - before;
    }

    @Test
    void whenNothingHappens() {
        assertThat(releasedAfterAnInterval()).isEqualTo(1);
        written += IdleLogTruncator.IDLE_BYTES;
        assertThat(releasedAfterAnInterval()).as("it is busy").isZero();
        written += IdleLogTruncator.IDLE_BYTES - 1;
        assertThat(releasedAfterAnInterval()).isEqualTo(1);
        needed = true;
        assertThat(releasedAfterAnInterval()).as("a member may ask for it").isZero();
        needed = false;
        files = IdleLogTruncator.WORTHWHILE_BYTES - 1;
        assertThat(releasedAfterAnInterval()).as("there is little to give back").isZero();
    }
}
