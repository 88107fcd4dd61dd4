package io.myriad.store.server.lease;

import java.util.function.LongSupplier;

import io.myriad.store.lease.LeaseClock;
import io.myriad.store.lease.LeaseTable;
import io.myriad.store.lease.Renewal;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.consensus.LinearizableReads;
import io.myriad.store.state.StoreMachine;

/**
 * Answers requests that only the leader's lease clock can answer. Results are returned only after a quorum has
 * confirmed that this member is still the leader.
 */
public final class LeaderLeases {

    private final StoreMachine machine;
    private final LeaseClock clock;
    private final ReplicatedLog log;
    private final LinearizableReads reads;
    private final LeaseCheckpoints checkpoints;
    private final LongSupplier nanoTime;

    public LeaderLeases(StoreMachine machine, LeaseClock clock, ReplicatedLog log, LinearizableReads reads,
            LeaseCheckpoints checkpoints, LongSupplier nanoTime) {
        this.machine = machine;
        this.clock = clock;
        this.log = log;
        this.reads = reads;
        this.checkpoints = checkpoints;
        this.nanoTime = nanoTime;
    }

    /** Renews a lease and returns its TTL in seconds, 0 if it does not exist. */
    public void renew(long id, LeaseCalls.Callback callback) {
        ask(callback, () -> renew(id, 0, callback));
    }

    /** @param resetCheckpoint the checkpoint of the lease that was reset for this renewal; 0 for none */
    private void renew(long id, long resetCheckpoint, LeaseCalls.Callback callback) {
        LeaseTable.Lease lease = machine.leases().get(id);
        switch (clock.renew(id, resetCheckpoint, nanoTime.getAsLong())) {
            case Renewal.Renewed renewed -> callback.done(lease == null ? 0 : lease.ttlSeconds());
            case Renewal.Gone gone -> callback.done(0);
            case Renewal.NotLeading notLeading -> callback.failed(StoreError.NOT_LEADER);
            case Renewal.Checkpointed checkpointed -> checkpoints.reset(id, checkpointed.term(), error -> {
                if (error != null) {
                    callback.failed(error);
                } else {
                    renew(id, checkpointed.checkpoint(), callback);
                }
            });
        }
    }

    /** Returns the remaining seconds of a lease, -1 if it does not exist. */
    void remaining(long id, LeaseCalls.Callback callback) {
        ask(callback, () -> {
            Long seconds = clock.remainingSeconds(id, nanoTime.getAsLong());
            callback.done(seconds == null ? -1 : seconds);
        });
    }

    private void ask(LeaseCalls.Callback callback, Runnable request) {
        reads.await(error -> {
            if (error != null) {
                callback.failed(error);
            } else if (!log.leadership().local()) {
                callback.failed(StoreError.NOT_LEADER);
            } else {
                request.run();
            }
        });
    }
}
