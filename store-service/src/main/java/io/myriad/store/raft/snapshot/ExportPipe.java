package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports the state on its own thread, a few chunks ahead of the member that downloads it. Thread-safe. */
final class ExportPipe implements AutoCloseable {

    /**
     * Size of all chunks but the last, which is shorter. Each needs a round trip, which takes tens of milliseconds on a
     * busy machine. With its headers, a chunk just fits into 2 MiB of G1's regions.
     */
    static final int CHUNK_BYTES = 2_040 << 10;
    private static final int MAX_CHUNKS_AHEAD = 3;
    private static final Logger log = LoggerFactory.getLogger(ExportPipe.class);

    private final FullState state;
    /** The chunks from {@link #firstOffset} on. The first is kept until a later one is requested. */
    private final ArrayDeque<ByteBuffer> chunks = new ArrayDeque<>();
    private long firstOffset;
    private boolean started;
    private @Nullable Throwable failure;

    ExportPipe(FullState state) {
        this.state = state;
    }

    /**
     * Returns the chunk at an offset, with its content before its position; null if it is not ready in time. The offset
     * must be that of the previous call, or the next one.
     */
    synchronized @Nullable ByteBuffer read(long offset, long timeoutNanos) throws IOException {
        if (!started) {
            started = true;
            Thread.ofPlatform().name("store-snapshot-export").daemon().start(this::export);
        }
        if (offset == firstOffset + CHUNK_BYTES && chunks.poll() != null) {
            firstOffset = offset;
            notifyAll();
        }
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        while (failure == null && chunks.isEmpty() && deadlineNanos - System.nanoTime() > 0) {
            await(deadlineNanos - System.nanoTime());
        }
        requireOpen();
        if (offset != firstOffset) {
            throw new IOException("snapshot requested at byte " + offset + ", expected " + firstOffset);
        }
        return chunks.isEmpty() ? null : chunks.getFirst().duplicate();
    }

    private void export() {
        try {
            Chunker target = new Chunker();
            state.export(target);
            add(target.chunk);
        } catch (IOException | RuntimeException | Error e) {
            if (fail(e)) {
                log.error("Failed to export the state for another member: {}", e.toString());
            }
        }
    }

    private synchronized void add(ByteBuffer chunk) throws IOException {
        while (failure == null && chunks.size() >= MAX_CHUNKS_AHEAD) {
            await(Long.MAX_VALUE);
        }
        requireOpen();
        chunks.add(chunk);
        notifyAll();
    }

    private void await(long nanos) throws IOException {
        try {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while sending a snapshot", e);
        }
    }

    private void requireOpen() throws IOException {
        if (failure != null) {
            throw new IOException("failed to export the state: " + failure, failure);
        }
    }

    /** Returns whether this is the first failure. */
    private synchronized boolean fail(Throwable cause) {
        if (failure != null) {
            return false;
        }
        failure = cause;
        chunks.clear();
        notifyAll();
        return true;
    }

    /** Ends the export. Its thread is not interrupted, since that would close the page file. */
    @Override
    public void close() {
        fail(new IOException("the transfer has ended"));
    }

    private final class Chunker extends OutputStream {
        private ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);

        @Override
        public void write(int value) throws IOException {
            write(new byte[]{(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length;) {
                int part = Math.min(length - done, chunk.remaining());
                chunk.put(bytes, offset + done, part);
                done += part;
                if (!chunk.hasRemaining()) {
                    add(chunk);
                    chunk = ByteBuffer.allocate(CHUNK_BYTES);
                }
            }
        }
    }
}
