package io.myriad.store.raft;

import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;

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
        boolean sync) {
    private static final String TRANSFER_RATE = "--snapshot-transfer-rate";
    private static final long MIN_TRANSFER_RATE = 1 << 20;

    public static ReplicationOptions of(Flags flags) {
        return new ReplicationOptions(RaftTiming.of(flags), flags.number("--snapshot-count", 1, Long.MAX_VALUE),
                flags.number("--snapshot-catchup-entries", 0, Long.MAX_VALUE), transferRate(flags),
                !flags.isOn("--unsafe-no-fsync"));
    }

    /**
     * Reads the snapshot transfer rate. It has a minimum, because a snapshot chunk has up to 1 MiB and the receiver
     * waits only ten seconds for it.
     */
    private static long transferRate(Flags flags) {
        long bytes = flags.number(TRANSFER_RATE, 0, Long.MAX_VALUE);
        if (bytes > 0 && bytes < MIN_TRANSFER_RATE) {
            throw InvalidFlagException.expecting(TRANSFER_RATE, Long.toString(bytes),
                    "0 or at least " + MIN_TRANSFER_RATE);
        }
        return bytes;
    }
}
