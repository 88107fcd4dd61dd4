package io.myriad.system.faults;

/** A loss of files in the data directory of a store member. */
enum Damage {
    EVERYTHING_DELETED,
    RAFT_DIRECTORY_DELETED,
    LOG_DELETED,
    LOG_CUT_TO_HEADER,
    LOG_CUT_IN_HALF,
    LOG_OVERWRITTEN,
    RAFT_META_DELETED,
    PAGE_FILE_DELETED,
    PAGE_FILE_EMPTIED,
    PAGE_FILE_OVERWRITTEN,
    IDENTITY_DELETED,
    IDENTITY_EMPTIED;

    /** Whether the member is certain to lack a part of its state. An overwritten page may be unused. */
    boolean losesState() {
        return this != PAGE_FILE_OVERWRITTEN;
    }
}
