package io.myriad.store.page;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The storage of a page file. Until {@link #force} returns, writes may reach the disk in any order, in sectors of 512
 * bytes, or not at all. Reads see earlier writes. Reading is thread-safe; all other methods are for one thread.
 */
interface PageDisk extends Closeable {

    /** Returns the file's name for error messages. */
    String name();

    long size() throws IOException;

    /** Reads into a buffer; stops at the end of the file. */
    void read(ByteBuffer target, long offset) throws IOException;

    /** Writes the whole buffer, extending the file if necessary. */
    void write(ByteBuffer source, long offset) throws IOException;

    /** Truncates the file. This need not be synced: the truncated data may reappear after a crash. */
    void truncate(long size) throws IOException;

    /** Syncs all previous writes to disk. */
    void force() throws IOException;

    /**
     * Turns write throttling off (true) or on (false). Throttling leaves disk bandwidth to other writers, such as the
     * Raft log.
     */
    default void unthrottle(boolean unthrottle) {}

    /** Returns the total time that throttling has paused writes. Thread-safe. */
    default long restedNanos() {
        return 0;
    }
}
