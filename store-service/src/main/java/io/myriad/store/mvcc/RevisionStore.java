package io.myriad.store.mvcc;

/**
 * The multi-version store. One thread writes; {@link #view} is thread-safe.
 *
 * <p>The revision grows by one with each transaction that changes something, and never decreases.
 */
public interface RevisionStore {

    /** The last published view. */
    StoreView view();

    /** Begins a transaction. The previous one must have been committed. */
    WriteView begin();

    /** The writer's view: all committed transactions, published or not. */
    ReadView latest();

    /**
     * Compacts the history before {@code revision}: of each key only the newest version at that revision is kept, or
     * none if it was deleted. Other versions can no longer be read; {@link #removeCompacted} frees their memory.
     *
     * @return {@link RevisionStatus#AVAILABLE} if done, {@link RevisionStatus#COMPACTED} if it was already compacted at
     *         this or a later revision, {@link RevisionStatus#FUTURE} if the revision does not exist yet
     */
    RevisionStatus compact(long revision);

    /**
     * Removes compacted versions that are no longer needed. Readers do not notice.
     *
     * @param maxVersions maximum number of versions to check, which bounds its duration
     * @return whether more can be removed now
     */
    boolean removeCompacted(int maxVersions);

    /** Makes all committed transactions visible to readers. */
    void publish();
}
