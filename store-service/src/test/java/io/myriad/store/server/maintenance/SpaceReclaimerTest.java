package io.myriad.store.server.maintenance;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
final class SpaceReclaimerTest {
    private boolean full;
    private boolean busy;
    private long bytes = 100;
    private long compacted;
    private long nanos;
    private int checkpoints;
    private final SpaceReclaimer reclaimer = new SpaceReclaimer(() -> full, () -> compacted, () -> bytes,
            () -> !busy && ++checkpoints > 0, 0);

    @Test
    void aFullMemberWritesACheckpointAfterEachCompaction() {
        assertThat(checkpointsAt(50)).isZero();
        full = true;
        assertThat(checkpointsAt(100)).isEqualTo(1);
        assertThat(checkpointsAt(110)).isEqualTo(1);
        busy = true;
        assertThat(checkpointsAt(105)).isEqualTo(1);
        busy = false;
        assertThat(checkpointsAt(105)).isEqualTo(2);
        assertThat(checkpointsAt(105)).isEqualTo(2);
        compacted++;
        assertThat(checkpointsAt(105)).isEqualTo(3);
    }

    private int checkpointsAt(long size) {
        bytes = size;
        nanos += SpaceReclaimer.INTERVAL_NANOS;
        reclaimer.doWork(nanos);
        return checkpoints;
    }
}
