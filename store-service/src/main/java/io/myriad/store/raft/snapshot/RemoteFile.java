package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import org.jspecify.annotations.Nullable;

/** Reads a file of another member's snapshot. The next chunk is requested while the current one is consumed. */
final class RemoteFile extends InputStream {

    /** Requests chunks of the file. */
    @FunctionalInterface
    interface Source {
        /** Completes with a chunk of at most the given size, or with null if that must be requested again. */
        CompletableFuture<@Nullable GetFileResponse> request(long offset, int bytes);
    }

    private final Source source;
    private final int chunkBytes;
    /** The request for the chunk that follows the received ones; null before the first read. */
    private @Nullable CompletableFuture<@Nullable GetFileResponse> next;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private final AtomicLong received = new AtomicLong();
    private volatile boolean complete;

    RemoteFile(Source source, int chunkBytes) {
        this.source = source;
        this.chunkBytes = chunkBytes;
    }

    /** Returns the bytes received so far. Thread-safe. */
    long receivedBytes() {
        return received.get();
    }

    /** Whether the last chunk was received. Thread-safe. */
    boolean isComplete() { return complete; }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(chunk.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, chunk.remaining());
        chunk.get(target, offset, count);
        return count;
    }

    private boolean fill() throws IOException {
        while (!chunk.hasRemaining() && !complete) {
            GetFileResponse response;
            try {
                response = (next == null ? request() : next).join();
            } catch (CompletionException e) {
                throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
            }
            if (response != null) {
                chunk = response.getData().asReadOnlyByteBuffer();
                received.addAndGet(chunk.remaining());
                complete = response.getEof();
            }
            next = complete ? null : request();
        }
        return chunk.hasRemaining();
    }

    private CompletableFuture<@Nullable GetFileResponse> request() {
        return source.request(received.get(), chunkBytes);
    }
}
