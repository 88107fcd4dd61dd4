package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a page file sequentially into the operating system's cache, until its end or until it is closed. Key order is
 * not the order on disk, so a scan of an uncached file would otherwise wait for the disk once per leaf and large value.
 */
public final class ReadAhead implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ReadAhead.class);
    private static final int CHUNK_BYTES = 1 << 20;
    /** Smaller files are scanned quickly in any order. */
    static final long MIN_FILE_BYTES = 64L << 20;

    private final PageDisk disk;
    private final long bytes;
    private final Thread thread;
    private volatile boolean closed;

    ReadAhead(PageDisk disk) throws IOException {
        this.disk = disk;
        this.bytes = disk.size();
        this.thread = Thread.ofPlatform().daemon().name("store-read-ahead").unstarted(this::read);
        if (bytes >= MIN_FILE_BYTES) {
            thread.start();
        }
    }

    private void read() {
        ByteBuffer chunk = ByteBuffer.allocateDirect(CHUNK_BYTES);
        try {
            for (long offset = 0; offset < bytes && !closed; offset += CHUNK_BYTES) {
                disk.read(chunk.clear(), offset);
            }
        } catch (IOException e) {
            // The scan reports the error if it affects a page that is in use.
            log.debug("Failed to read ahead in {}", disk.name(), e);
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
