package io.myriad.store.value;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * Stores key-values outside of this process. {@link #get} and {@link #getAll} are thread-safe; everything else is for
 * one thread at a time.
 *
 * <p>{@link #put} and {@link #delete} may send earlier changes, so they can fail like {@link #flush}.
 */
public interface ExternalValues extends AutoCloseable {

    /**
     * Stores a key-value, overwriting any existing one. The array must not be modified afterwards. It can be read once
     * {@link #flush} has returned.
     */
    void put(long modRevision, int subRevision, byte[] keyValue) throws IOException;

    /** Deletes a key-value. Deleting a missing one is not an error. */
    void delete(long modRevision, int subRevision) throws IOException;

    /**
     * Waits until all puts and deletes since the last flush are acknowledged. If this throws, the caller must repeat
     * all of them.
     */
    void flush() throws IOException;

    /**
     * Returns a stored key-value, or null if it does not exist. Throws {@link ValueStoreUnavailableException} if the
     * server is unavailable, and another {@link IOException} if the stored data is corrupt.
     */
    byte @Nullable [] get(long modRevision, int subRevision) throws IOException;

    /**
     * Reads several key-values in few round trips and returns them in request order, with null for missing ones. All
     * are held in memory at once, so the caller must limit their number.
     */
    byte[] @Nullable [] getAll(long[] modRevisions, int[] subRevisions) throws IOException;

    /**
     * Whether flushed values were lost, for example in a failover; returns true once. The caller must then put all
     * values again that it still has.
     */
    boolean hasLostValues();

    /** Deletes all values of this member, including unflushed ones. */
    void clear() throws IOException;

    /** Closes the connections and discards unflushed changes. */
    @Override
    void close();
}
