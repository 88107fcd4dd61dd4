package io.myriad.store.server.maintenance;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
/**
 * Requests checkpoints after a compaction while space is lacking: one so that the compacted versions can be removed,
 * and one that frees their pages. A member that rejects writes would not reach either by itself.
 */
public final class SpaceReclaimer {
    static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BooleanSupplier lacksSpace;
    private final LongSupplier compactedRevision;
    private final LongSupplier keyValueBytes;
    private final BooleanSupplier checkpoint;
    private long checkedNanos;
    private long savedCompaction;
    /** The largest size since the last checkpoint. The first shortage always gets one, which truncates the log. */
    private long peakBytes = Long.MAX_VALUE;

    /**
     * Creates a reclaimer for one member.
     *
     * @param keyValueBytes the size of all versions, which falls as a compaction proceeds
     * @param checkpoint starts a checkpoint; returns false if it has to be called again
     */
    public SpaceReclaimer(BooleanSupplier lacksSpace, LongSupplier compactedRevision, LongSupplier keyValueBytes,
            BooleanSupplier checkpoint,
            long nowNanos) {
        this.lacksSpace = lacksSpace;
        this.compactedRevision = compactedRevision;
        this.keyValueBytes = keyValueBytes;
        this.checkpoint = checkpoint;
        this.checkedNanos = nowNanos;
    }

    /** To be called several times a second. */
    public void doWork(long nowNanos) {
        if (nowNanos - checkedNanos < INTERVAL_NANOS) {
            return;
        }
        long compacted = compactedRevision.getAsLong();
        long bytes = keyValueBytes.getAsLong();
        if (!lacksSpace.getAsBoolean()) {
            peakBytes = Long.MAX_VALUE;
        } else if ((bytes >= peakBytes && compacted == savedCompaction) || checkpoint.getAsBoolean()) {
            peakBytes = bytes;
            savedCompaction = compacted;
        } else {
            return;
        }
        checkedNanos = nowNanos;
    }
}
