package io.myriad.store.raft;

/**
 * Options for the replication and retention of the Raft log.
 *
 * @param timing heartbeat interval and election timeout
 * @param snapshotEntries number of applied entries that triggers a snapshot
 * @param keptEntries minimum number of entries kept after a snapshot, so that slow followers can catch up
 * @param snapshotBytesPerSecond rate limit for sending snapshots to other members; 0 for no limit
 * @param sync whether to fsync writes; false only for tests that tolerate data loss
 */
public record ReplicationOptions(RaftTiming timing, long snapshotEntries, long keptEntries, long snapshotBytesPerSecond,
        boolean sync) {}
