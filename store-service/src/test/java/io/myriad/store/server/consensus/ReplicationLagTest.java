package io.myriad.store.server.consensus;

import org.junit.jupiter.api.Test;

import io.myriad.store.raft.snapshot.SnapshotProgress;

import static org.assertj.core.api.Assertions.assertThat;

final class ReplicationLagTest {

    private static final long LATE = ReplicationLag.MAX_DELAY_NANOS + 1;

    @Test
    void aMemberIsBehindUntilItReachesAReportedIndexInTime() {
        ReplicationLag lag = new ReplicationLag();
        lag.reported(100);
        lag.applied(10, 0);
        lag.applied(50, LATE - 1);
        assertThat(lag.isBehind()).isFalse();
        lag.applied(60, LATE);
        assertThat(lag.isBehind()).isTrue();
        lag.reported(300);
        lag.applied(100, LATE + 1);
        assertThat(lag.isBehind()).isTrue();
        assertThat(lag.entriesAfter(100)).isEqualTo(200);
        lag.applied(300, LATE + 2);
        assertThat(lag.isBehind()).isFalse();
    }

    @Test
    void describesASnapshot() {
        assertThat(new SnapshotProgress(1229L << 20, 2662L << 20, false).text()).isEqualTo("received 1.2 of 2.6 GiB");
        assertThat(new SnapshotProgress(5 << 20, 0, false).text()).isEqualTo("received 5.0 MiB");
    }
}
