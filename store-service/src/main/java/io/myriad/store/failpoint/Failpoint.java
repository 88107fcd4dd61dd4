package io.myriad.store.failpoint;

/**
 * The failpoints of a member, named like the {@code gofail} comments in etcd's sources (v3.7), so that etcd's tests can
 * use them.
 */
public enum Failpoint {

    RAFT_BEFORE_SAVE("raftBeforeSave"),
    RAFT_AFTER_SAVE("raftAfterSave"),
    WAL_BEFORE_SYNC("walBeforeSync"),
    WAL_AFTER_SYNC("walAfterSync"),
    RAFT_BEFORE_LEADER_SEND("raftBeforeLeaderSend"),
    RAFT_BEFORE_FOLLOWER_SEND("raftBeforeFollowerSend"),
    RAFT_DROP_HEARTBEAT("raftDropHeartbeat"),
    RAFT_BEFORE_SAVE_SNAP("raftBeforeSaveSnap"),
    RAFT_AFTER_SAVE_SNAP("raftAfterSaveSnap"),
    RAFT_BEFORE_APPLY_SNAP("raftBeforeApplySnap"),
    RAFT_AFTER_APPLY_SNAP("raftAfterApplySnap"),
    RAFT_AFTER_WAL_RELEASE("raftAfterWALRelease"),
    /** The misspelling is etcd's. */
    RAFT_BEFORE_WAL_SAVE_SNAPSHOT("raftBeforeWALSaveSnaphot"),
    APPLY_BEFORE_OPEN_SNAPSHOT("applyBeforeOpenSnapshot"),
    APPLY_AFTER_OPEN_SNAPSHOT("applyAfterOpenSnapshot"),
    BEFORE_APPLY_ONE_ENTRY_NORMAL("beforeApplyOneEntryNormal"),
    BEFORE_APPLY_ONE_CONF_CHANGE("beforeApplyOneConfChange"),
    BEFORE_PUBLISHING("beforePublishing"),
    BEFORE_WRITEBACK_BUF("beforeWritebackBuf"),
    AFTER_WRITEBACK_BUF("afterWritebackBuf"),
    BEFORE_START_DB_TXN("beforeStartDBTxn"),
    AFTER_START_DB_TXN("afterStartDBTxn"),
    BEFORE_COMMIT("beforeCommit"),
    AFTER_COMMIT("afterCommit"),
    COMMIT_BEFORE_PRE_COMMIT_HOOK("commitBeforePreCommitHook"),
    COMMIT_AFTER_PRE_COMMIT_HOOK("commitAfterPreCommitHook"),
    COMPACT_BEFORE_COMMIT_SCHEDULED_COMPACT("compactBeforeCommitScheduledCompact"),
    COMPACT_AFTER_COMMIT_SCHEDULED_COMPACT("compactAfterCommitScheduledCompact"),
    COMPACT_BEFORE_COMMIT_BATCH("compactBeforeCommitBatch"),
    COMPACT_AFTER_COMMIT_BATCH("compactAfterCommitBatch"),
    COMPACT_BEFORE_SET_FINISHED_COMPACT("compactBeforeSetFinishedCompact"),
    COMPACT_AFTER_SET_FINISHED_COMPACT("compactAfterSetFinishedCompact"),
    DEFRAG_BEFORE_COPY("defragBeforeCopy"),
    DEFRAG_BEFORE_RENAME("defragBeforeRename"),
    BEFORE_RANGE_STREAM_CHUNK("beforeRangeStreamChunk"),
    BEFORE_LOOKUP_WHEN_LEASE_TIME_TO_LIVE("beforeLookupWhenLeaseTimeToLive"),
    BEFORE_SEND_WATCH_RESPONSE("beforeSendWatchResponse"),
    BEFORE_SYNC_WATCHERS("beforeSyncWatchers"),
    BEFORE_PROGRESS_IF_SYNC("beforeProgressIfSync");

    private final String text;

    Failpoint(String text) {
        this.text = text;
    }

    /** Returns the failpoint's name in etcd. */
    public String text() {
        return text;
    }

    /** Triggers the failpoint if it is enabled. */
    public void hit() {
        if (Failpoints.ENABLED) {
            Failpoints.PROCESS.reached(this);
        }
    }

    /**
     * Triggers the failpoint if it is enabled; returns whether its action is {@code return}, which skips the next step.
     */
    public boolean hitAndSkip() {
        return Failpoints.ENABLED && Failpoints.PROCESS.reached(this);
    }
}
