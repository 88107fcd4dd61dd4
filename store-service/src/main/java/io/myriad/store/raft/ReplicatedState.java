package io.myriad.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

import io.myriad.store.raft.snapshot.FullState;

/** The state machine that the log drives. The log's single apply thread makes all calls, except where noted. */
public interface ReplicatedState extends FullState {

    /** Applies a committed entry. Called once for each index, ascending. */
    void apply(long index, long term, ByteBuffer entry);

    /** Called after each batch of entries, to publish the changes and complete the proposals. */
    void batchEnd();

    /** Captures the state for a snapshot. */
    Snapshot snapshot();

    /** Replaces the state with that of a snapshot directory. */
    void load(Path directory) throws IOException;

    /** Whether a member was removed, according to the state. May be called from any thread. */
    boolean isRemoved(long memberId);

    /** Called when this member has become the leader and has applied all entries committed in earlier terms. */
    void leading(long term);

    /** Called when this member is not, or is no longer, the leader. */
    void following();

    /**
     * Called on any thread when the log has failed, for example because of a full or failing disk. No more entries will
     * be applied.
     */
    void failed(String reason);

    /** A state captured for a snapshot. */
    interface Snapshot extends AutoCloseable {
        /**
         * Writes the state, synced to disk, and returns the names of all files of the snapshot, including
         * {@link FullState#FILE}, which is only streamed. May be called from any thread.
         */
        String[] write(Path directory) throws IOException;

        @Override
        void close();
    }
}
