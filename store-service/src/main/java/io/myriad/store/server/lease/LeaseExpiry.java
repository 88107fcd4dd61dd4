package io.myriad.store.server.lease;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.myriad.store.lease.LeaseClock;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.LeaseRequest;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.consensus.Proposer;

/** Proposes to revoke expired leases. Only the leader does this, by its own clock. */
public final class LeaseExpiry {

    /** Maximum number of leases revoked per call of {@link #doWork}. */
    static final int MAX_EXPIRED_LEASES = 500;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final LeaseClock clock;
    private final ReplicatedLog log;
    private final LongSupplier nanoTime;
    private final Proposer proposer;

    public LeaseExpiry(LeaseClock clock, ReplicatedLog log, LongSupplier nanoTime, Proposer proposer) {
        this.clock = clock;
        this.log = log;
        this.nanoTime = nanoTime;
        this.proposer = proposer;
    }

    /**
     * Revokes the expired leases. To be called several times a second. A quorum must first confirm that this member is
     * still the leader, so a leader that was paused or partitioned revokes nothing.
     */
    public void doWork() {
        long term = log.leadership().term();
        if (!log.leadership().local()) {
            return;
        }
        List<Long> expired = clock.expired(nanoTime.getAsLong(), MAX_EXPIRED_LEASES, RETRY_NANOS);
        if (expired.isEmpty()) {
            return;
        }
        log.readIndex(error -> {
            if (error == null && log.leadership().local() && log.leadership().term() == term) {
                for (long id : expired) {
                    proposer.propose(Command.LEASE_EXPIRE, new LeaseRequest(id, term).payload(), ignored -> {});
                }
            }
        });
    }
}
