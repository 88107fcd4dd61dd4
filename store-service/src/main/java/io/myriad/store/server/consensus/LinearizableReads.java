package io.myriad.store.server.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.ReplicatedLog;

/**
 * Waits until the local state includes all writes acknowledged before a read. Reads that arrive during a read index
 * round share the next one: a read must not use a round that started before it.
 */
public final class LinearizableReads {

    private static final Logger log = LoggerFactory.getLogger(LinearizableReads.class);

    private final ReplicatedLog raftLog;
    private final LeaderRequests leaderRequests;
    private List<Consumer<@Nullable StoreError>> next = new ArrayList<>();
    private boolean inFlight;

    public LinearizableReads(ReplicatedLog raftLog, LeaderRequests leaderRequests) {
        this.raftLog = raftLog;
        this.leaderRequests = leaderRequests;
    }

    /** Calls back, on any thread, when a local read is linearizable, or with an error. */
    public void await(Consumer<@Nullable StoreError> callback) {
        if (raftLog.readsAreLocal()) {
            callback.accept(null);
            return;
        }
        synchronized (this) {
            next.add(callback);
            if (inFlight) {
                return;
            }
            inFlight = true;
        }
        round();
    }

    private void round() {
        List<Consumer<@Nullable StoreError>> batch;
        synchronized (this) {
            if (next.isEmpty()) {
                inFlight = false;
                return;
            }
            batch = next;
            next = new ArrayList<>();
        }
        leaderRequests.ask(raftLog::readIndex, error -> {
            answer(batch, error);
            round();
        });
    }

    private static void answer(List<Consumer<@Nullable StoreError>> reads, @Nullable StoreError error) {
        for (Consumer<@Nullable StoreError> callback : reads) {
            try {
                callback.accept(error);
            } catch (RuntimeException e) {
                log.error("Read failed", e); // one failing callback must not fail the other reads
            }
        }
    }
}
