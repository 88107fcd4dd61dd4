package io.myriad.store.mvcc;

import java.io.IOException;

/** Reads values that are not in memory. Thread-safe. */
@FunctionalInterface
public interface ValueSource {

    /**
     * Reads full key-values.
     *
     * @param modRevisions their mod revisions, in ascending order
     * @param subRevisions their sub-revisions
     * @return one key-value for each revision; null for one that compaction has removed
     */
    byte[][] read(long[] modRevisions, int[] subRevisions) throws IOException;
}
