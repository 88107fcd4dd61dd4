package io.myriad.store.server.admin;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.grpc.stub.ServerCallStreamObserver;

import io.myriad.store.api.SnapshotResponse;
import io.myriad.store.server.options.Versions;
import io.myriad.store.wire.WireMessage;

/**
 * The messages of one response to {@code Maintenance.Snapshot}: the database in chunks, each with the number of remaining
 * bytes, then its SHA-256, which that number does not include. Writing blocks while the client is behind.
 */
final class SnapshotStream extends OutputStream {

    /** How long a client may read nothing. Compaction removes no versions until the snapshot has been sent. */
    static final Duration MAX_STALL = Duration.ofMinutes(1);

    /** Eight times etcd's chunk size, because each message costs the sender and the client a thread wake-up. */
    private static final int CHUNK_BYTES = 256 << 10;
    private static final byte[] STORAGE_VERSION = Versions.STORAGE.getBytes(StandardCharsets.UTF_8);

    private final ServerCallStreamObserver<WireMessage> responses;
    private final Duration maxStall;
    private final MessageDigest digest = sha256();
    /** Released when the call becomes ready or is cancelled. */
    private final Semaphore changed = new Semaphore(0);
    private volatile boolean cancelled;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private long remainingBytes;

    SnapshotStream(ServerCallStreamObserver<WireMessage> responses, Duration maxStall) {
        this.responses = responses;
        this.maxStall = maxStall;
        responses.setOnCancelHandler(() -> {
            cancelled = true;
            changed.release();
        });
        responses.setOnReadyHandler(changed::release);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Sets the length of the database. To be called before the first write. */
    void expect(long bytes) {
        remainingBytes = bytes;
        chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, bytes));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[]{(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > remainingBytes - chunk.position()) {
            throw new IOException("the database is longer than announced");
        }
        for (int done = 0; done < length;) {
            int part = Math.min(length - done, chunk.remaining());
            chunk.put(bytes, offset + done, part);
            done += part;
            if (!chunk.hasRemaining()) {
                byte[] full = chunk.array();
                expect(remainingBytes - full.length);
                digest.update(full);
                respond(full);
            }
        }
    }

    /** Sends the hash, after the whole database has been written. */
    void finish() throws IOException {
        respond(digest.digest());
    }

    boolean isCancelled() { return cancelled; }

    private void respond(byte[] blob) throws IOException {
        awaitClient();
        responses
                .onNext(new WireMessage.Builder(2).varint(SnapshotResponse.REMAINING_BYTES_FIELD_NUMBER, remainingBytes)
                        .bytes(SnapshotResponse.BLOB_FIELD_NUMBER, blob)
                        .bytes(SnapshotResponse.VERSION_FIELD_NUMBER, STORAGE_VERSION).build());
    }

    private void awaitClient() throws IOException {
        try {
            while (!cancelled && !responses.isReady()) {
                if (!changed.tryAcquire(maxStall.toNanos(), TimeUnit.NANOSECONDS)) {
                    throw new IOException("the client has read nothing for " + maxStall.toSeconds() + " s");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the client");
        }
        if (cancelled) {
            throw new IOException("the client has cancelled the call");
        }
    }
}
