package io.myriad.store.raft;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.StoreError;

/**
 * A replicated log. An entry is <em>committed</em> when a quorum has synced it to disk. Committed entries are applied
 * on every member in the same order, by one thread. Thread-safe; no method blocks.
 */
public interface ReplicatedLog extends AutoCloseable {

    /** The outcome of an append. */
    enum Outcome {
        /** The leader has accepted the entry. It will be applied unless the leader fails first. */
        ACCEPTED,
        /**
         * The entry was not appended and never will be, because there is no leader or it is busy. It can be retried.
         */
        REJECTED,
        /** The entry may or may not be applied later. */
        UNKNOWN
    }

    /** The current leader as known by this member. {@code leaderId} is 0 if there is no leader. */
    record Leadership(long leaderId, long term, boolean local) {
        public static final Leadership NONE = new Leadership(0, 0, false);

        public boolean known() {
            return leaderId != 0;
        }
    }

    /**
     * Appends an entry, through the leader if that is another member. The callback is called once, on any thread.
     *
     * @param term the only term in which the entry may be appended
     */
    void append(byte[] entry, long term, Consumer<Outcome> callback);

    /**
     * Calls back when everything committed before this call is applied here, so that a local read is linearizable, or
     * with an error. The callback is called once, on any thread.
     */
    void readIndex(Consumer<@Nullable StoreError> callback);

    /** Whether local reads are always linearizable, because this member is the leader and the only voter. */
    boolean readsAreLocal();

    Leadership leadership();

    /** Index of the last entry known to be committed. */
    long committedIndex();

    /** Index of the last entry applied here. */
    long appliedIndex();

    /**
     * Writes a snapshot of the current or a newer state and truncates the log before it. Does not block.
     *
     * @param done called on any thread when it has finished or failed
     */
    void requestSnapshot(Runnable done);

    /** Transfers leadership to another member; false if that is not possible. */
    boolean transferLeadership(long memberId);

    @Override
    void close();
}
