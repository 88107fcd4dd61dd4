package io.myriad.store.server.maintenance;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the free disk space. A process whose log could not be written completely must restart, so writes are
 * rejected while there still is space. In-flight writes and reads continue, deletes are still accepted, and
 * checkpoints are still written because the log can be truncated after them. Writes resume when enough space is free;
 * two thresholds avoid flapping.
 */
public final class DiskSpace {

    /**
     * Free space below which writes that add data are rejected: several times the size of the next log file and all
     * in-flight entries.
     */
    static final long RESERVED_BYTES = 32L << 20;
    /** Free space below which all writes are rejected. */
    static final long REJECT_ALL_BYTES = 8L << 20;
    /**
     * Free space below which only deletes are accepted. Above it updates are accepted too, so that clients can mark
     * objects for deletion.
     */
    static final long UPDATE_BYTES = 16L << 20;
    /** At or above this, all writes are accepted again. */
    static final long RESUME_BYTES = 48L << 20;

    /** A smaller checkpoint fits into the reserved space, and is not written early. */
    private static final long SMALL_CHECKPOINT_BYTES = 2L << 20;

    private static final Logger log = LoggerFactory.getLogger(DiskSpace.class);

    private final Path directory;
    private final LongSupplier usableBytes;
    private volatile long measuredBytes = -1;
    /** Whether the files alone have reached the reserve, so that a checkpoint does not end the shortage. */
    private boolean exhausted;
    private volatile boolean low;
    private volatile boolean full;
    private volatile boolean takesUpdates = true;

    /**
     * @param directory directory on the disk, for messages
     * @param usableBytes free bytes on the disk; negative if unknown
     */
    public DiskSpace(Path directory, LongSupplier usableBytes) {
        this.directory = directory;
        this.usableBytes = usableBytes;
    }

    /** Returns a supplier of the smallest free disk space among the directories. */
    public static LongSupplier of(Path... directories) {
        return () -> {
            long smallest = Long.MAX_VALUE;
            for (Path directory : directories) {
                // Files.getFileStore fails in a chroot whose root is not a mount point.
                File file = directory.toFile();
                long usable = file.getUsableSpace();
                if (usable == 0 && file.getTotalSpace() == 0) {
                    return -1;
                }
                smallest = Math.min(smallest, usable);
            }
            return smallest;
        };
    }

    /**
     * Measures the free space. To be called several times a second.
     *
     * @param unsavedBytes the space that the next checkpoint needs for accepted writes; nothing is freed without it
     */
    public void measure(long unsavedBytes) {
        long usable = usableBytes.getAsLong();
        measuredBytes = usable;
        if (usable < 0) {
            return;
        }
        full = usable < REJECT_ALL_BYTES;
        takesUpdates = usable >= UPDATE_BYTES;
        exhausted = usable < (exhausted ? RESUME_BYTES : RESERVED_BYTES);
        boolean lacksSpace = exhausted || !isEnoughFor(unsavedBytes, RESERVED_BYTES, usable);
        if (!low && lacksSpace) {
            low = true;
            log.error(
                    "Low disk space in {}: {} MiB available, accepting only deletes and small updates until {} MiB are available",
                    directory,
                    Math.max(0, usable - unsavedBytes) >> 20, (exhausted ? RESUME_BYTES : RESERVED_BYTES) >> 20);
        } else if (low && !lacksSpace) {
            low = false;
            log.info("Disk space in {} recovered: {} MiB available, accepting writes", directory, usable >> 20);
        }
    }

    /** Whether to reject writes that add data. */
    public boolean low() {
        return low;
    }

    /** Whether to accept updates of about the same size while writes that add data are rejected. */
    public boolean takesUpdates() {
        return takesUpdates;
    }

    /** Whether a checkpoint of this size should be written now, because one of twice the size would need the reserve. */
    public boolean isTightFor(long checkpointBytes) {
        return checkpointBytes > SMALL_CHECKPOINT_BYTES
                && !isEnoughFor(2 * checkpointBytes, RESERVED_BYTES, measuredBytes);
    }

    /** Whether {@link #requireRoomToSave} would have passed at the last measurement. */
    public boolean hasRoomToSave(long bytes) {
        return isEnoughFor(bytes, REJECT_ALL_BYTES, measuredBytes);
    }

    /** Whether writes are rejected, or soon will be. */
    public boolean isScarce() {
        return low || !isEnoughFor(0, RESUME_BYTES, measuredBytes);
    }

    /** Whether to reject all writes. */
    public boolean full() {
        return full;
    }

    /**
     * Throws if there is no space for a checkpoint of about this size. It may use reserved space, because the log can
     * be truncated after it.
     */
    public void requireRoomToSave(long bytes) throws IOException {
        require(bytes, REJECT_ALL_BYTES);
    }

    /** Throws unless a file of about this size fits without using reserved space. */
    public void requireRoomFor(long bytes) throws IOException {
        require(bytes, RESERVED_BYTES);
    }

    private void require(long bytes, long left) throws IOException {
        long usable = usableBytes.getAsLong();
        if (!isEnoughFor(bytes, left, usable)) {
            throw new IOException("not enough disk space in " + directory + ": about " + mebibytes(bytes + left)
                    + " MiB needed, " + (usable >> 20) + " MiB available");
        }
    }

    private static boolean isEnoughFor(long bytes, long left, long usable) {
        return usable < 0 || usable - bytes >= left;
    }

    private static long mebibytes(long bytes) {
        return (bytes + (1 << 20) - 1) >> 20;
    }
}
