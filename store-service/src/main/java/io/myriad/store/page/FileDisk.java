package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.myriad.store.disk.DurableFile;

/**
 * A {@link PageDisk} backed by a file. Reading threads must not be interrupted, because that closes the channel for all
 * threads.
 */
final class FileDisk implements PageDisk {

    /**
     * Maximum number of bytes written between two fsyncs. An fsync of the Raft log on the same disk waits for all
     * unsynced data.
     */
    private static final int SYNC_BYTES = 256 << 10;
    /**
     * Maximum number of bytes between two fsyncs when writes are not throttled. Fewer fsyncs give a higher throughput.
     */
    private static final int UNTHROTTLED_SYNC_BYTES = 4 << 20;
    /**
     * After each fsync the writer pauses for as long as the fsync took, to leave disk bandwidth to the Raft log, but at
     * most this long.
     */
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path path;
    private final FileChannel channel;
    private int unforced;
    private boolean unthrottled;
    private volatile long restedNanos;

    private FileDisk(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Writes the initial content of a new file. */
    @FunctionalInterface
    interface Formatter {
        void format(PageDisk disk) throws IOException;
    }

    /** Opens a file. If it does not exist, it is created and formatted atomically. */
    static FileDisk open(Path path, Formatter formatter) throws IOException {
        if (Files.notExists(path)) {
            DurableFile.replace(path, channel -> formatter.format(new FileDisk(path, channel)));
        }
        return new FileDisk(path, FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    @Override
    public String name() {
        return path.toString();
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void read(ByteBuffer target, long offset) throws IOException {
        long at = offset;
        while (target.hasRemaining()) {
            int read = channel.read(target, at);
            if (read < 0) {
                return;
            }
            at += read;
        }
    }

    @Override
    public void write(ByteBuffer source, long offset) throws IOException {
        int end = source.limit();
        long at = offset;
        int syncBytes = unthrottled ? UNTHROTTLED_SYNC_BYTES : SYNC_BYTES;
        while (source.position() < end) {
            if (unforced >= syncBytes) {
                long began = System.nanoTime();
                force();
                throttle(began);
            }
            source.limit(Math.min(end, source.position() + syncBytes - unforced));
            int written = channel.write(source, at);
            at += written;
            unforced += written;
        }
        source.limit(end);
    }

    private void throttle(long beganNanos) {
        if (unthrottled) {
            return;
        }
        long nanos = Math.min(System.nanoTime() - beganNanos, MAX_PAUSE_NANOS);
        LockSupport.parkNanos(this, nanos);
        restedNanos += nanos;
    }

    @Override
    public void truncate(long size) throws IOException {
        for (long length = channel.size(); length > size;) {
            length = Math.max(size, length - SYNC_BYTES);
            long began = System.nanoTime();
            channel.truncate(length);
            throttle(began);
        }
    }

    @Override
    public void force() throws IOException {
        // Sync the metadata too: new pages are unreachable without the new file length.
        channel.force(true);
        unforced = 0;
    }

    @Override
    public void unthrottle(boolean unthrottle) {
        unthrottled = unthrottle;
    }

    @Override
    public long restedNanos() {
        return restedNanos;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
