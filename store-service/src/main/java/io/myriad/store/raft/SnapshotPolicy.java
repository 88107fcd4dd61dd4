package io.myriad.store.raft;

import java.util.concurrent.atomic.AtomicInteger;

import io.myriad.process.HeapShare;

/**
 * Decides when to write a snapshot, and whether the log may be compacted for it.
 *
 * <p>A snapshot is due after a number of entries or bytes. It costs as much as has changed since the last one, and
 * frees memory: values that no snapshot contains cannot be evicted.
 *
 * <p>After a snapshot JRaft drops the entries before the previous one, and a follower that still needs them must
 * receive the full state. So JRaft is told of a snapshot only if enough entries follow the last one it knows of, and
 * not while a snapshot is being sent: otherwise the entries that the receiver needs next would be gone, and it would
 * need another snapshot, forever if writes are faster than transfers. Neither rule applies once the log is too long.
 *
 * <p>Threads: {@link #transferStarted}, {@link #transferEnded}, {@link #end}, {@link #release} and {@link #follow} may
 * be called by any thread, everything else by the apply thread.
 */
final class SnapshotPolicy {

    private static final long MAX_EVERY_BYTES = 256 << 20;
    private static final long MIN_EVERY_BYTES = 32 << 20;
    /**
     * Number of snapshot intervals whose values can be in memory at once: values that no snapshot contains cannot be
     * evicted, and as many new ones can accumulate while one is written.
     */
    private static final int SNAPSHOTS_IN_UNSAVED = 2;
    /** Maximum size of the log since the last snapshot that JRaft knows of. */
    private static final long MAX_KEPT_BYTES = 2L << 30;

    private final long everyEntries;
    private final long everyBytes;
    private final long keptEntries;
    private final long maxKeptBytes;
    private final AtomicInteger transfers = new AtomicInteger();
    private long entries;
    private long bytes;
    private long logEntries;
    private long logBytes;
    private volatile boolean running;
    private volatile boolean followed;
    private volatile boolean wanted;

    /**
     * @param keptEntries minimum number of entries kept after a snapshot
     * @param valueCacheBytes limit for cached values; a small one also keeps the values that cannot be evicted yet few
     */
    SnapshotPolicy(long everyEntries, long keptEntries, long valueCacheBytes) {
        this(everyEntries,
                Math.min(Math.clamp(valueCacheBytes, MIN_EVERY_BYTES, MAX_EVERY_BYTES),
                        HeapShare.STORE_UNSAVED.bytes() / SNAPSHOTS_IN_UNSAVED),
                keptEntries, MAX_KEPT_BYTES);
    }

    SnapshotPolicy(long everyEntries, long everyBytes, long keptEntries, long maxKeptBytes) {
        this.everyEntries = everyEntries;
        this.everyBytes = everyBytes;
        this.keptEntries = keptEntries;
        this.maxKeptBytes = maxKeptBytes;
        // The first snapshot truncates nothing, because there is none before it.
        this.logEntries = keptEntries;
    }

    /** Records that the state was loaded from a snapshot. */
    void loaded() {
        logEntries = 0;
        logBytes = 0;
    }

    /** Counts an applied entry and returns whether a snapshot is due. */
    boolean isDue(int entryBytes) {
        entries++;
        bytes += entryBytes;
        logEntries++;
        logBytes += entryBytes;
        return !running && (bytes >= everyBytes || entries >= everyEntries);
    }

    /** Whether a snapshot is being written. */
    boolean isRunning() { return running; }

    /** Records that a snapshot has started. */
    void begin() {
        running = true;
        entries = 0;
        bytes = 0;
    }

    /** Whether the log is to be truncated for the snapshot that is starting. */
    boolean releasesLog() {
        boolean releases = wanted
                || !followed && (logBytes >= maxKeptBytes || logEntries >= keptEntries && transfers.get() == 0);
        followed = false;
        wanted = false;
        if (releases) {
            loaded();
        }
        return releases;
    }

    /** Requests that the next snapshot truncates the log, however few entries follow the last one. */
    void release() {
        wanted = true;
    }

    /**
     * Records that the next snapshot will be followed by another, possibly without an entry in between. The first is
     * then not reported to JRaft, which would otherwise skip the second.
     */
    void follow() {
        followed = true;
    }

    /**
     * Records that a snapshot request has ended. Also called if JRaft silently skipped it, which it does while it
     * applies the first batch of entries after the last snapshot; during a log replay that batch is the whole log.
     */
    void end() {
        running = false;
        wanted = false;
    }

    /** Records that a snapshot transfer to another member has started. */
    void transferStarted() {
        transfers.incrementAndGet();
    }

    /** Records that a snapshot transfer has finished or failed. */
    void transferEnded() {
        transfers.decrementAndGet();
    }
}
