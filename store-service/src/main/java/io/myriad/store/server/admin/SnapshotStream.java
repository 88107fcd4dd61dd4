package io.myriad.store.server.admin;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.SnapshotResponse;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.options.Versions;
import io.myriad.store.server.rpc.Statuses;
import io.myriad.store.wire.WireMessage;

/**
 * One response to {@code Maintenance.Snapshot}: the database in chunks, each with the number of remaining bytes, then
 * its SHA-256, which that number does not include.
 */
final class SnapshotStream {

    /** Eight times etcd's chunk size, because each message costs the sender and the client a thread wake-up. */
    private static final int CHUNK_BYTES = 256 << 10;
    private static final byte[] STORAGE_VERSION = Versions.STORAGE
            .getBytes(StandardCharsets.UTF_8);
    private static final Logger log = LoggerFactory.getLogger(SnapshotStream.class);

    private final Executor readers;
    private final ServerCallStreamObserver<WireMessage> responses;
    private final Runnable ended;
    private final MessageDigest digest = sha256();
    private @Nullable FileChannel file;
    private long size;
    private long sent;
    private boolean done;

    /** @param ended called once, when the stream has ended and released its resources */
    SnapshotStream(Executor readers, ServerCallStreamObserver<WireMessage> responses, Runnable ended) {
        this.readers = readers;
        this.responses = responses;
        this.ended = ended;
        responses.setOnCancelHandler(this::end);
        responses.setOnReadyHandler(this::resume);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Sends a database and then closes its file. */
    void send(FileChannel database) throws IOException {
        synchronized (this) {
            if (done) {
                database.close();
                return;
            }
            file = database;
            size = database.size();
        }
        resume();
    }

    private void resume() {
        try {
            readers.execute(this::pump);
        } catch (RejectedExecutionException e) {
            fail(Statuses.of(StoreError.TOO_MANY_REQUESTS));
        }
    }

    private synchronized void pump() {
        FileChannel database = file;
        try {
            while (database != null && !done && responses.isReady()) {
                if (sent < size) {
                    chunk(database);
                } else {
                    respond(digest.digest());
                    responses.onCompleted();
                    end();
                }
            }
        } catch (IOException | RuntimeException e) {
            log.error("Failed to send snapshot: {}", e.toString());
            fail(Statuses.internal());
        }
    }

    private void chunk(FileChannel database) throws IOException {
        byte[] chunk = new byte[(int) Math.min(CHUNK_BYTES, size - sent)];
        ByteBuffer buffer = ByteBuffer.wrap(chunk);
        while (buffer.hasRemaining()) {
            if (database.read(buffer, sent + buffer.position()) < 0) {
                throw new IOException("snapshot file is truncated");
            }
        }
        sent += chunk.length;
        digest.update(chunk);
        respond(chunk);
    }

    private void respond(byte[] blob) {
        responses.onNext(new WireMessage.Builder(2).varint(SnapshotResponse.REMAINING_BYTES_FIELD_NUMBER, size - sent)
                .bytes(SnapshotResponse.BLOB_FIELD_NUMBER, blob)
                .bytes(SnapshotResponse.VERSION_FIELD_NUMBER, STORAGE_VERSION).build());
    }

    synchronized void fail(StatusException status) {
        if (!done) {
            responses.onError(status);
            end();
        }
    }

    private synchronized void end() {
        if (done) {
            return;
        }
        done = true;
        FileChannel database = file;
        if (database != null) {
            try {
                database.close();
            } catch (IOException e) {
                log.warn("Failed to close snapshot file: {}", e.toString());
            }
        }
        ended.run();
    }
}
