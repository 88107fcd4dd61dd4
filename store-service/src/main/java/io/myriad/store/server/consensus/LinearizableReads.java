package io.myriad.store.server.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.state.StoreError;

/**
 * Waits until the local state includes all writes acknowledged before a read. Reads that arrive during a read index
 * round share the next one: a read must not use a round that started before it.
 */
public final class LinearizableReads {

    private static final Logger LOG = LoggerFactory.getLogger(LinearizableReads.class);

    private final ReplicatedLog log;
    private final LeaderRequests leaderRequests;
    private List<Consumer<@Nullable StoreError>> next = new ArrayList<>();
    private boolean underWay;

    public LinearizableReads(ReplicatedLog log, LeaderRequests leaderRequests) {
        this.log = log;
        this.leaderRequests = leaderRequests;
    }

    /** Calls back, on any thread, when a local read is linearizable, or with an error. */
    public void await(Consumer<@Nullable StoreError> callback) {
        if (log.readsAreLocal()) {
            callback.accept(null);
            return;
        }
        synchronized (this) {
            next.add(callback);
            if (underWay) {
                return;
            }
            underWay = true;
        }
        round();
    }

    private void round() {
        List<Consumer<@Nullable StoreError>> batch;
        synchronized (this) {
            if (next.isEmpty()) {
                underWay = false;
                return;
            }
            batch = next;
            next = new ArrayList<>();
        }
        leaderRequests.ask(log::readIndex, error -> {
            answer(batch, error);
            round();
        });
    }

    private static void answer(List<Consumer<@Nullable StoreError>> reads, @Nullable StoreError error) {
        for (Consumer<@Nullable StoreError> callback : reads) {
            try {
                callback.accept(error);
            } catch (RuntimeException e) {
                LOG.error("Read failed", e); // one failing callback must not fail the other reads
            }
        }
    }
}
