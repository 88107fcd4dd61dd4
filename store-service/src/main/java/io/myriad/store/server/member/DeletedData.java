package io.myriad.store.server.member;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

import io.myriad.store.raft.JRaftLog;
import io.myriad.store.raft.snapshot.LogRetention;
import io.myriad.store.raft.snapshot.SnapshotPolicy;
import io.myriad.store.server.maintenance.CompactionBatches;
import io.myriad.store.server.maintenance.Defragmentation;
import io.myriad.store.server.maintenance.Waiter;

/** Removes compacted versions from a member's page file and log. It needs a quorum only for uncommitted entries. */
record DeletedData(MemberState state, LongSupplier compactedRevision, CompactionBatches compactions, JRaftLog log,
        SnapshotPolicy policy, LogRetention retention) implements Defragmentation.Removal {

    /** A member that responds gets this long to apply the entries that are deleted. Otherwise it needs a snapshot. */
    private static final Duration CATCH_UP = Duration.ofSeconds(10);
    /** Two snapshots truncate the log, unless one of them fails. */
    private static final int MAX_SNAPSHOTS = 4;

    @Override
    public void fromState(Waiter waiter) throws IOException {
        long compaction = compactedRevision.getAsLong();
        // A version is removed only after a checkpoint has contained it, and on a full disk only a part at a time.
        waiter.require(() -> {
            if (state.hasVersionsToRemove(compaction)) {
                writeCheckpoint(waiter);
                waiter.join(compactions.request());
            }
            return !state.hasVersionsToRemove(compaction);
        }, Duration.ofSeconds(1), "compacted versions are still needed, probably by a snapshot that is being saved");
        writeCheckpoint(waiter);
    }

    /** JRaft would skip a snapshot that follows no new entry, although compaction has changed the state. */
    private void writeCheckpoint(Waiter waiter) throws IOException {
        CompletableFuture<Runnable> paused = new CompletableFuture<>();
        log.pauseSnapshots(paused::complete);
        try {
            waiter.join(paused);
            state.writeCheckpoint();
        } finally {
            var _ = paused.thenAccept(Runnable::run);
        }
    }

    @Override
    public void fromLog(Waiter waiter) throws IOException {
        long last = log.beginFile();
        waiter.require(() -> log.appliedIndex() >= last, Waiter.POLL,
                "the log has entries that are not committed; check that the cluster has a quorum");
        for (int snapshots = 0; log.firstIndex() <= last; snapshots++) {
            if (snapshots == MAX_SNAPSHOTS) {
                throw new IOException("the log could not be truncated; the member's messages have the reason");
            }
            truncate(waiter);
        }
        waiter.require(() -> !log.hasObsoleteFiles(), Waiter.POLL, "obsolete log files have not been deleted");
    }

    /** Writes a snapshot, which makes JRaft truncate the log up to the previous one. */
    private void truncate(Waiter waiter) throws IOException {
        long previous = log.snapshotIndex();
        // To continue a member's log, the leader needs the term of its last entry too.
        var _ = waiter.await(() -> retention.isAppliedByResponding(Math.min(previous + 1, log.appliedIndex())),
                Waiter.POLL, CATCH_UP);
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        policy.forceUpTo(previous);
        log.requestSnapshot(() -> written.complete(true));
        waiter.join(written);
        // JRaft truncates on another thread, unless there was no previous snapshot or the new one has failed.
        waiter.require(() -> log.firstIndex() > previous || previous == 0
                || (log.snapshotIndex() == previous && log.appliedIndex() > previous), Waiter.POLL,
                "the log was not truncated");
    }
}
