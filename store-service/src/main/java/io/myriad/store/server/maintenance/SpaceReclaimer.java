package io.myriad.store.server.maintenance;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
/**
 * Requests a checkpoint when a member that lacks space has compacted data. Only a checkpoint frees pages and log files,
 * and a member that rejects writes would not reach the next one by itself.
 */
public final class SpaceReclaimer {
    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BooleanSupplier lacksSpace;
    private final LongSupplier keyValueBytes;
    private final BooleanSupplier checkpoint;
    private long checkedNanos;
    /** The largest size since the last checkpoint. The first shortage always gets one, which truncates the log. */
    private long peakBytes = Long.MAX_VALUE;

    /**
     * Creates a reclaimer for one member.
     *
     * @param keyValueBytes the size of all versions, which falls as a compaction proceeds
     * @param checkpoint starts a checkpoint; returns false if another one is being written
     */
    public SpaceReclaimer(BooleanSupplier lacksSpace, LongSupplier keyValueBytes, BooleanSupplier checkpoint,
            long nowNanos) {
        this.lacksSpace = lacksSpace;
        this.keyValueBytes = keyValueBytes;
        this.checkpoint = checkpoint;
        this.checkedNanos = nowNanos;
    }

    /** To be called several times a second. */
    public void doWork(long nowNanos) {
        if (nowNanos - checkedNanos < INTERVAL_NANOS) {
            return;
        }
        checkedNanos = nowNanos;
        long bytes = keyValueBytes.getAsLong();
        if (!lacksSpace.getAsBoolean()) {
            peakBytes = Long.MAX_VALUE;
        } else if (bytes >= peakBytes || checkpoint.getAsBoolean()) {
            peakBytes = bytes;
        }
    }
}
