package io.myriad.store.mvcc;

/** Whether a revision can be read. */
public enum RevisionStatus {
    /** The revision can be read. */
    AVAILABLE,
    /** The revision is older than the compact revision. */
    COMPACTED,
    /** The revision is newer than the store's current revision. */
    FUTURE
}
