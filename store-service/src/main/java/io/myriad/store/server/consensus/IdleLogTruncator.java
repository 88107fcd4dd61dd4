package io.myriad.store.server.consensus;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Truncates the log to the last checkpoint when the store has been idle for a while. Otherwise the log is truncated by
 * number of entries, which a few large values do not reach.
 */
public final class IdleLogTruncator {

    /** Minimum log size that is worth truncating. */
    static final long WORTHWHILE_BYTES = 16L << 20;
    /** Interval between checks. */
    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(15);
    /**
     * The store counts as idle if less than this is written per interval, which allows for the Lease renewals of a
     * thousand nodes.
     */
    static final long IDLE_BYTES = 8L << 20;

    private final LongSupplier fileBytes;
    private final LongSupplier allWrittenBytes;
    private final BooleanSupplier needed;
    private final Runnable release;
    private final LongSupplier nanoTime;
    private long checkedNanos;
    private long writtenBytes;

    /**
     * @param fileBytes supplies the size of the log files
     * @param allWrittenBytes supplies the total bytes written to the log
     * @param needed whether to keep the log because a follower could catch up from it more cheaply than from a snapshot
     * @param release writes a snapshot and truncates the log before it
     */
    public IdleLogTruncator(LongSupplier fileBytes, LongSupplier allWrittenBytes, BooleanSupplier needed,
            Runnable release,
            LongSupplier nanoTime) {
        this.fileBytes = fileBytes;
        this.allWrittenBytes = allWrittenBytes;
        this.needed = needed;
        this.release = release;
        this.nanoTime = nanoTime;
        this.checkedNanos = nanoTime.getAsLong();
    }

    /** Truncates the log if the store is idle. To be called several times a second. */
    public void doWork() {
        long now = nanoTime.getAsLong();
        if (now - checkedNanos < INTERVAL_NANOS) {
            return;
        }
        checkedNanos = now;
        long before = writtenBytes;
        writtenBytes = allWrittenBytes.getAsLong();
        if (writtenBytes - before < IDLE_BYTES && fileBytes.getAsLong() >= WORTHWHILE_BYTES
                && !needed.getAsBoolean()) {
            release.run();
        }
    }
}
