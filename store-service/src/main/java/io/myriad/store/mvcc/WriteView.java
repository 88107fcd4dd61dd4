package io.myriad.store.mvcc;

import org.jspecify.annotations.Nullable;

/**
 * A write transaction: all changes get the next revision and become visible together. It sees its own changes: after
 * the first one {@link #revision} is the new revision. A transaction without changes does not increase the revision.
 * Not thread-safe.
 */
public interface WriteView extends ReadView {

    /**
     * Writes a key-value.
     *
     * @param lease the lease to attach it to, 0 for none; it is not checked here
     * @return the previous key-value, null if there was none
     */
    @Nullable
    KeyVersion put(byte[] key, Slice value, long lease);

    /**
     * Deletes all keys of a range and returns their previous key-values in key order. The first null, if any, ends the
     * array's content.
     */
    KeyVersion[] deleteRange(KeyRange range);

    /** Commits the transaction. It becomes visible to readers with the next {@link RevisionStore#publish}. */
    void commit();
}
