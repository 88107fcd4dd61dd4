package io.myriad.store.raft;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes obsolete log files in the background, a piece at a time.
 *
 * <p>A file system frees all blocks of a deleted file at once, and an fsync of the log waits for it; a checkpoint can
 * release four or more files. A file is renamed before it is truncated, so after a crash its rest is not read as part
 * of the log, and is deleted after the next start.
 */
final class UnusedSegments implements AutoCloseable {
    /** Suffix of obsolete files. */
    static final String SUFFIX = ".unused";

    private static final int PIECE_BYTES = 256 << 10;
    /**
     * Pause between two truncations, which limits deletion to 64 MiB per second: faster than the log grows, without
     * keeping the disk busy for long.
     */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1) / 256;
    /**
     * Maximum number of queued files. Further ones are deleted immediately, because disk space then matters more than
     * latency.
     */
    private static final int MAX_WAITING = 32;
    private static final long STOP_SECONDS = 10;
    private static final Logger log = LoggerFactory.getLogger(UnusedSegments.class);

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().name("store-log-disposal").daemon().factory());

    UnusedSegments() {
        thread.allowCoreThreadTimeOut(true);
    }

    /** Schedules a file for deletion. */
    void add(Path file) throws IOException {
        try {
            thread.execute(() -> dispose(file));
        } catch (RejectedExecutionException e) {
            Files.deleteIfExists(file);
        }
    }

    /** Number of waiting files, without the one being deleted. */
    int waiting() {
        return thread.getQueue().size();
    }

    private static void dispose(Path file) {
        try {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                for (long length = channel.size() - PIECE_BYTES; length > 0; length -= PIECE_BYTES) {
                    channel.truncate(length);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
            Files.deleteIfExists(file);
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted()) {
                log.warn("Failed to delete obsolete log file {}: {}", file, e.toString());
            }
        }
    }

    /** Stops deleting. Remaining files are deleted after the next start. */
    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS)) {
                log.warn("Timed out waiting for the deletion of obsolete log files");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
