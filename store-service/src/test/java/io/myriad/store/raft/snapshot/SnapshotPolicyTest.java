package io.myriad.store.raft.snapshot;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class SnapshotPolicyTest {

    /** Has disk space for 300 bytes. */
    private final LogRetention retention = new LogRetention(() -> LogRetention.RESERVED_BYTES + 600);
    private final SnapshotPolicy policy = new SnapshotPolicy(3, 100, 5, retention);
    private final SnapshotPolicy standard = new SnapshotPolicy(3, 100, 0, retention);

    @Test
    void keepsTheLogUntilAllMembersArePastThePreviousSnapshot() {
        retention.track(List.of(2L));
        assertThat(standard.releasesLog(10)).as("it has never responded").isFalse();
        retention.applied(2, 10);
        retention.absent(2);
        standard.release();
        assertThat(standard.releasesLog(10)).isFalse();
        retention.applied(2, 11);
        assertThat(standard.releasesLog(10)).isTrue();
        assertThat(standard.keeps(20)).isTrue();
        retention.track(List.of());
        assertThat(standard.releasesLog(20)).as("it was removed").isTrue();
    }

    @Test
    void givesUpAnAbsentMemberAtTheLimitUntilItReturns() {
        retention.track(List.of(2L));
        standard.isDue(300);
        assertThat(standard.releasesLog(10)).isTrue();
        retention.absent(2);
        assertThat(standard.releasesLog(20)).isTrue();
        retention.applied(2, 5);
        assertThat(standard.releasesLog(30)).isFalse();
    }

    @Test
    void keepsTheLogAfterATransferUntilItsReceiverHasCaughtUp() {
        retention.track(List.of(2L));
        policy.transferStarted();
        policy.transferEnded(true);
        apply(20, 1);
        assertThat(policy.releasesLog(10)).isFalse();
        retention.applied(2, 11);
        assertThat(policy.releasesLog(10)).isTrue();
        apply(20, 1);
        assertThat(policy.releasesLog(30)).isFalse();
    }

    @Test
    void afterSoManyEntries() {
        assertThat(policy.isDue(1)).isFalse();
        assertThat(policy.isDue(1)).isFalse();
        assertThat(policy.isDue(1)).isTrue();
        policy.begin();
        assertThat(policy.isDue(1)).isFalse();
        assertThat(policy.isDue(1)).isFalse();
        assertThat(policy.isDue(1)).as("one is being written").isFalse();
        policy.end();
        assertThat(policy.isDue(1)).isTrue();
    }

    @Test
    void afterSoManyBytes() {
        assertThat(policy.isDue(99)).isFalse();
        assertThat(policy.isDue(1)).isTrue();
    }

    private void apply(int entries, int bytes) {
        for (int i = 0; i < entries; i++) {
            policy.isDue(bytes);
        }
    }

    @Test
    void soManyEntriesStayInTheLog() {
        assertThat(policy.releasesLog(1)).as("the first").isTrue();
        apply(4, 1);
        assertThat(policy.releasesLog(1)).isFalse();
        apply(1, 1);
        assertThat(policy.releasesLog(1)).isTrue();
        assertThat(policy.releasesLog(1)).isFalse();
    }

    @Test
    void aDefragmentationTruncatesTheLogThatAMemberNeeds() {
        policy.transferStarted();
        policy.forceUpTo(1);
        assertThat(policy.keeps(1)).isFalse();
        assertThat(policy.releasesLog(1)).isTrue();
        assertThat(policy.releasesLog(2)).isFalse();
    }

    @Test
    void whileAMemberGetsAStateTheLogIsKept() {
        policy.transferStarted();
        policy.transferStarted();
        apply(10, 1);
        assertThat(policy.isDue(1)).as("memory does not wait for a member").isTrue();
        policy.transferEnded(true);
        assertThat(policy.releasesLog(1)).as("one still gets it").isFalse();
        policy.transferEnded(true);
        assertThat(policy.releasesLog(1)).isTrue();
    }

    @Test
    void theLogDoesNotGetTooLong() {
        policy.transferStarted();
        apply(2, 149);
        assertThat(policy.releasesLog(1)).isFalse();
        apply(1, 2);
        assertThat(policy.releasesLog(1)).isTrue();
    }
}
