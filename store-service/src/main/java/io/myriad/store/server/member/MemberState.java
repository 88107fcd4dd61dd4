package io.myriad.store.server.member;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.store.failpoint.Failpoint;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.raft.ProposalBatcher;
import io.myriad.store.raft.ReplicatedState;
import io.myriad.store.state.EtcdExport;
import io.myriad.store.state.Membership;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.state.StoreMachine;

/**
 * Connects the Raft log to the member: committed entries go to the state machine, snapshots to the page file,
 * leadership changes to the lease clock.
 */
final class MemberState implements ReplicatedState {

    private final StoreMachine machine;
    private final MemberSnapshots snapshots;
    private final LeaseClock leaseClock;
    private final LongSupplier nanoTime;
    private final Runnable changed;
    private final Consumer<String> failed;
    /** Blocks the apply thread until {@link #open}, because the log may deliver entries earlier. */
    private final CountDownLatch opened = new CountDownLatch(1);
    /** Taken during {@link #writeCheckpoint}, which JRaft does not keep apart from the loading of a snapshot. */
    private final Semaphore writing = new Semaphore(1);
    private volatile ProposalBatcher.@Nullable Applier applier;
    /** Index of the last entry applied to the state machine.  */
    private long appliedIndex;
    private long appliedTerm;
    /** Whether the state machine already has the state of the snapshot that is loaded next. */
    private boolean installed;

    /**
     * @param changed called on the apply thread when a new state was published
     * @param failed called on any thread with the reason when no more entries will be applied
     */
    MemberState(StoreMachine machine, MemberSnapshots snapshots, LeaseClock leaseClock, LongSupplier nanoTime,
            Runnable changed, Consumer<String> failed) {
        this.machine = machine;
        this.snapshots = snapshots;
        this.leaseClock = leaseClock;
        this.nanoTime = nanoTime;
        this.changed = changed;
        this.failed = failed;
    }

    /** Starts to apply entries and to complete the proposals in them. */
    void open(ProposalBatcher proposals) {
        applier = proposals.new Applier(machine::apply);
        opened.countDown();
    }

    boolean isOpen() { return applier != null; }

    private ProposalBatcher.Applier applier() {
        ProposalBatcher.Applier current = applier;
        if (current == null) {
            try {
                opened.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            current = Objects.requireNonNull(applier);
        }
        return current;
    }

    /** Applies a committed entry. Synchronized, like all methods that change or capture the state. */
    @Override
    public synchronized void apply(long index, long term, ByteBuffer entry) {
        if (index > appliedIndex) {
            applier().apply(term, entry);
            appliedIndex = index;
            appliedTerm = term;
        }
    }

    /** Readers see the changes before the clients that made them get their replies. */
    @Override
    public void batchEnd() {
        ProposalBatcher.Applier current = applier();
        synchronized (this) {
            Failpoint.BEFORE_WRITEBACK_BUF.hit();
            machine.publish();
            Failpoint.AFTER_WRITEBACK_BUF.hit();
        }
        changed.run();
        current.complete();
    }

    /** Captures the state to be written as an etcd database. Any thread; blocks applying meanwhile. */
    synchronized EtcdExport export(Membership members) {
        return new EtcdExport(machine, appliedIndex, appliedTerm, members);
    }

    /** Removes a batch of compacted versions. Any thread; blocks applying meanwhile. */
    boolean removeCompacted(int maxVersions) {
        if (machine.versionsToRemove() == 0) {
            return false;
        }
        synchronized (this) {
            return machine.removeCompacted(maxVersions);
        }
    }

    /** See {@link StoreMachine#hasVersionsToRemove}. Any thread. */
    synchronized boolean hasVersionsToRemove(long compaction) {
        return machine.hasVersionsToRemove(compaction);
    }

    /** Writes a checkpoint of which the log does not learn. Any thread, but not during a snapshot. */
    void writeCheckpoint() throws IOException {
        StateCheckpoint.Captured captured;
        synchronized (this) {
            captured = snapshots.captureState(appliedIndex, appliedTerm);
            writing.acquireUninterruptibly();
        }
        try (captured) {
            snapshots.write(captured);
        } finally {
            writing.release();
        }
    }

    /** The caller must hold this object's lock, which keeps the next checkpoint from starting. */
    private void awaitCheckpoint() {
        writing.acquireUninterruptibly();
        writing.release();
    }

    @Override
    public synchronized Snapshot snapshot() {
        return snapshots.capture(appliedIndex, appliedTerm);
    }

    @Override
    public long exportBytes() {
        return snapshots.exportBytes();
    }

    @Override
    public void export(OutputStream target) throws IOException {
        snapshots.export(target);
    }

    /** Also replaces the state in memory, whose evicted values were in the old page file. */
    @Override
    public synchronized void install(Path directory, InputStream export, long bytes) throws IOException {
        awaitCheckpoint();
        long needed = MemberSnapshots.markOf(directory);
        if (snapshots.includes(needed)) {
            return;
        }
        if (appliedIndex > needed) {
            throw new IOException("the snapshot has index " + needed + ", but this member has applied " + appliedIndex);
        }
        installed = false;
        try {
            replaced(snapshots.install(export, bytes));
        } catch (IOException | RuntimeException e) {
            if (snapshots.includes(needed)) {
                // The page file was replaced, and no longer matches the state in memory.
                failed.accept("failed to load the leader's snapshot: " + e.getMessage());
            }
            throw e;
        }
        installed = true;
    }

    /** The state may include more entries than the snapshot says; they are not applied again. */
    @Override
    public synchronized void load(Path directory) throws IOException {
        awaitCheckpoint();
        if (!installed) {
            replaced(snapshots.load(directory));
        }
        installed = false;
        changed.run();
    }

    private void replaced(long index) {
        appliedIndex = index;
        ProposalBatcher.Applier current = applier;
        if (current != null) {
            current.snapshotLoaded();
        }
    }

    @Override
    public boolean isRemoved(long memberId) {
        return machine.membership().removed().contains(memberId);
    }

    @Override
    public void leading(long term) {
        leaseClock.promote(machine.leases().all(), term, nanoTime.getAsLong());
    }

    @Override
    public void following() {
        leaseClock.demote();
    }

    @Override
    public void failed(String reason) {
        failed.accept(reason);
    }
}
