package io.myriad.store.raft.snapshot;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.process.HeapShare;

/**
 * Decides when to write a snapshot, and whether the log may be compacted for it.
 *
 * <p>A snapshot is due after a number of entries or bytes. It costs as much as has changed since the last one, and
 * frees memory: values that no snapshot contains cannot be evicted.
 *
 * <p>After a snapshot JRaft drops the entries before the previous one, and a follower that still needs them must
 * receive the full state. So JRaft is told of a snapshot only when all members are past the last one that it knows of,
 * or when the log has reached its limit. A configured number of kept entries replaces that rule, as in etcd, except from
 * the start of a transfer until its receiver has caught up: it would otherwise need another snapshot, forever if writes
 * are faster than transfers.
 *
 * <p>Thread-safe.
 */
public final class SnapshotPolicy {

    private static final long MAX_EVERY_BYTES = 256 << 20;
    private static final long MIN_EVERY_BYTES = 32 << 20;
    /**
     * Number of snapshot intervals whose values can be in memory at once: values that no snapshot contains cannot be
     * evicted, and as many new ones can accumulate while one is written.
     */
    private static final int SNAPSHOTS_IN_UNSAVED = 2;
    private static final Logger log = LoggerFactory.getLogger(SnapshotPolicy.class);

    private final long everyEntries;
    private final long everyBytes;
    private final long keptEntries;
    private final LogRetention retention;
    private int transfers;
    /** Whether the receiver of a snapshot may still be catching up. */
    private boolean afterTransfer;
    private long entries;
    private long bytes;
    private long logEntries;
    private long logBytes;
    private boolean running;
    /** The index up to which the log is truncated even if other members need it; negative for none. */
    private long forcedIndex = -1;
    private boolean wanted;

    /**
     * Returns the policy of a member.
     *
     * @param keptEntries minimum number of entries kept after a snapshot; 0 keeps those that other members need
     * @param valueCacheBytes limit for cached values; a small one also keeps the values that cannot be evicted yet few
     */
    public static SnapshotPolicy of(long everyEntries, long keptEntries, long valueCacheBytes, LogRetention retention) {
        return new SnapshotPolicy(everyEntries,
                Math.min(Math.clamp(valueCacheBytes, MIN_EVERY_BYTES, MAX_EVERY_BYTES),
                        HeapShare.STORE_UNSAVED.bytes() / SNAPSHOTS_IN_UNSAVED),
                keptEntries, retention);
    }

    SnapshotPolicy(long everyEntries, long everyBytes, long keptEntries, LogRetention retention) {
        this.everyEntries = everyEntries;
        this.everyBytes = everyBytes;
        this.keptEntries = keptEntries;
        this.retention = retention;
        // The first snapshot truncates nothing, because there is none before it.
        this.logEntries = keptEntries;
    }

    /** Records that the state was loaded from a snapshot. */
    public synchronized void loaded() {
        logEntries = 0;
        logBytes = 0;
    }

    /** Counts an applied entry and returns whether a snapshot is due. */
    public synchronized boolean isDue(int entryBytes) {
        entries++;
        bytes += entryBytes;
        logEntries++;
        logBytes += entryBytes;
        return !running && (bytes >= everyBytes || entries >= everyEntries);
    }

    /** Whether a snapshot is being written. */
    public synchronized boolean isRunning() { return running; }

    /** Whether the next snapshot is due by size before the current one is written. */
    public synchronized boolean isOverdue() {
        return running && bytes >= everyBytes;
    }

    /** Records that a snapshot has started. */
    public synchronized void begin() {
        running = true;
        entries = 0;
        bytes = 0;
    }

    /** Whether the log must keep its entries up to an index, because another member has not applied them. */
    public synchronized boolean keeps(long index) {
        return index > forcedIndex && isNeeded(index) && logBytes < retention.maxBytes();
    }

    private boolean isNeeded(long index) {
        return transfers > 0 || ((keptEntries == 0 || afterTransfer) && retention.isNeeded(index));
    }

    /**
     * Whether the log is to be truncated for the snapshot that is starting.
     *
     * @param previousIndex the index of the last snapshot that JRaft knows of, or 0
     */
    public synchronized boolean releasesLog(long previousIndex) {
        // To continue a member's log, the leader needs the term of its last entry too.
        boolean needed = previousIndex > 0 && isNeeded(previousIndex + 1);
        boolean full = logBytes >= retention.maxBytes();
        boolean releases = previousIndex <= forcedIndex || full
                || (!needed && (wanted || logEntries >= keptEntries));
        if (!needed && !retention.isNeeded(previousIndex + logEntries - keptEntries)) {
            afterTransfer = false;
        }
        if (releases && needed) {
            log.warn("The log of {} MiB kept for other members {}: those before index {} will need a snapshot",
                    logBytes >> 20, full ? "has reached its limit" : "is deleted by a defragmentation",
                    previousIndex + 1);
            retention.abandonBefore(previousIndex + 1);
        }
        wanted = false;
        if (releases) {
            forcedIndex = -1;
            loaded();
        }
        return releases;
    }

    /** Requests that the next snapshot truncates the log, however few entries follow the last one. */
    public synchronized void release() {
        wanted = true;
    }

    /** Lets the next snapshot truncate the log up to an index even if other members need it. */
    public synchronized void forceUpTo(long index) {
        forcedIndex = index;
    }

    /**
     * Records that a snapshot request has ended. Also called if JRaft silently skipped it, which it does while it
     * applies the first batch of entries after the last snapshot; during a log replay that batch is the whole log.
     */
    public synchronized void end() {
        running = false;
        wanted = false;
    }

    /** Records that a snapshot transfer to another member has started. */
    synchronized void transferStarted() {
        transfers++;
    }

    /**
     * Records that a snapshot transfer has finished or failed.
     *
     * @param requested whether the member has requested any of it; JRaft also offers snapshots to stopped members
     */
    synchronized void transferEnded(boolean requested) {
        transfers--;
        afterTransfer |= requested;
    }
}
