package io.myriad.store.server.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.lease.LeaseClock;
import io.myriad.store.lease.RemainingTime;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.LeaseCheckpoint;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.consensus.Proposer;

/**
 * Checkpoints the remaining times of leases for the next leader. The leader proposes a checkpoint with the remaining
 * times, and one that resets them when a lease is renewed.
 *
 * <p>A reset must be applied after the checkpoint that it resets, and proposals can be reordered. So only one
 * checkpoint is in flight, and nothing is reset until its outcome is known. A checkpoint made after the renewal
 * already includes it and may be applied in any order.
 */
public final class LeaseCheckpoints {

    /** Maximum number of leases per checkpoint, as in etcd. */
    static final int MAX_LEASES = 1000;
    /** Maximum number of renewals waiting for an in-flight checkpoint. */
    static final int MAX_WAITING_RENEWALS = 10_000;

    private static final Logger log = LoggerFactory.getLogger(LeaseCheckpoints.class);

    private final LeaseClock clock;
    private final LongSupplier nanoTime;
    private final Proposer proposer;
    private boolean inFlight;
    private List<Runnable> waiting = new ArrayList<>();

    public LeaseCheckpoints(LeaseClock clock, LongSupplier nanoTime, Proposer proposer) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.proposer = proposer;
    }

    /** Proposes a checkpoint if one is due, which happens only on the leader. To be called several times a second. */
    public void doWork() {
        LeaseClock.Checkpoint due;
        // Take the checkpoint and mark it as in flight atomically, so that a concurrent renewal sees both.
        synchronized (this) {
            if (inFlight) {
                return;
            }
            due = clock.dueCheckpoint(nanoTime.getAsLong(), MAX_LEASES);
            inFlight = !due.leases().isEmpty();
        }
        if (!due.leases().isEmpty()) {
            propose(due.term(), due.leases(), reply -> written(due.leases().size(), reply));
        }
    }

    private void propose(long term, List<RemainingTime> leases, Consumer<Reply> completion) {
        proposer.propose(Command.LEASE_CHECKPOINT, new LeaseCheckpoint(term, leases).payload(), completion);
    }

    private void written(int leases, Reply reply) {
        List<Runnable> renewals;
        synchronized (this) {
            inFlight = false;
            renewals = waiting;
            waiting = new ArrayList<>();
        }
        renewals.forEach(Runnable::run);
        if (reply instanceof StoreError error) {
            log.warn("Failed to checkpoint {} leases: {}", leases, error.text());
        } else if (leases == MAX_LEASES) {
            doWork();
        }
    }

    /**
     * Resets a lease's checkpoint asynchronously. The callback receives null when the reset is applied, or an error.
     */
    void reset(long id, long term, Consumer<@Nullable StoreError> callback) {
        boolean refused;
        synchronized (this) {
            refused = inFlight && waiting.size() >= MAX_WAITING_RENEWALS;
            if (inFlight && !refused) {
                waiting.add(() -> proposeReset(id, term, callback));
                return;
            }
        }
        if (refused) {
            callback.accept(StoreError.TOO_MANY_REQUESTS);
        } else {
            proposeReset(id, term, callback);
        }
    }

    private void proposeReset(long id, long term, Consumer<@Nullable StoreError> callback) {
        propose(term, List.of(new RemainingTime(id, 0)), reply -> callback.accept(
                reply == StoreError.EARLIER_TERM
                        ? StoreError.NOT_LEADER
                        : reply instanceof StoreError error ? error : null));
    }
}
