package io.myriad.store.server.consensus;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class IdleLogTest {

    private long now;
    private long files = IdleLog.WORTHWHILE_BYTES;
    private long written;
    private boolean needed;
    private int released;
    private final IdleLog idle = new IdleLog(() -> files, () -> written, () -> needed, () -> released++, () -> now);

    private int releasedAfterAnInterval() {
        int before = released;
        now += IdleLog.INTERVAL_NANOS - 1;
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
        written += IdleLog.IDLE_BYTES;
        assertThat(releasedAfterAnInterval()).as("it is busy").isZero();
        written += IdleLog.IDLE_BYTES - 1;
        assertThat(releasedAfterAnInterval()).isEqualTo(1);
        needed = true;
        assertThat(releasedAfterAnInterval()).as("a member may ask for it").isZero();
        needed = false;
        files = IdleLog.WORTHWHILE_BYTES - 1;
        assertThat(releasedAfterAnInterval()).as("there is little to give back").isZero();
    }
}
