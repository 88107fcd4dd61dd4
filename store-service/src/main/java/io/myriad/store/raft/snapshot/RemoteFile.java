package io.myriad.store.raft.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import org.jspecify.annotations.Nullable;

/** Reads a file of another member's snapshot. The next chunks are requested while the current one is consumed. */
final class RemoteFile extends InputStream {

    /** Requests chunks of the file. */
    @FunctionalInterface
    interface Source {
        /** Completes with a chunk of at most the given size, or with null if that must be requested again. */
        CompletableFuture<@Nullable GetFileResponse> request(long offset, int bytes);
    }

    private final Source source;
    private final int chunkBytes;
    private final int maxInFlight;
    /** The requests for the consecutive chunks that follow the received ones. */
    private final Queue<CompletableFuture<@Nullable GetFileResponse>> inFlight = new ArrayDeque<>();
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private final AtomicLong received = new AtomicLong();
    private volatile boolean complete;

    /** @param maxInFlight how many chunks may be requested at a time */
    RemoteFile(Source source, int chunkBytes, int maxInFlight) {
        this.source = source;
        this.chunkBytes = chunkBytes;
        this.maxInFlight = maxInFlight;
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
            // A single request at first, since each occupies a thread of the source until the file is ready.
            request(1);
            GetFileResponse response;
            try {
                response = inFlight.remove().join();
            } catch (CompletionException e) {
                throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
            }
            if (response != null) {
                chunk = response.getData().asReadOnlyByteBuffer();
                received.addAndGet(chunk.remaining());
                complete = response.getEof();
            }
            if (chunk.remaining() != chunkBytes) {
                inFlight.clear(); // their offsets would leave a gap
            }
            if (response != null && !complete) {
                request(maxInFlight);
            }
        }
        return chunk.hasRemaining();
    }

    /** Requests further chunks until the given number is in flight. */
    private void request(int chunks) {
        while (inFlight.size() < chunks) {
            inFlight.add(source.request(received.get() + (long) inFlight.size() * chunkBytes, chunkBytes));
        }
    }
}
