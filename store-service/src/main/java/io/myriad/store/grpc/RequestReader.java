package io.myriad.store.grpc;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;

import io.grpc.KnownLength;
import io.grpc.Status;
import io.grpc.StatusException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits incoming data into messages. A message that arrives in one piece, as most do, is parsed in place; only
 * incomplete ones are copied, and take only as much memory as has arrived.
 */
final class RequestReader {

    /** Size of the gRPC message prefix: compressed flag and length. */
    private static final int PREFIX_BYTES = 5;

    private final int maxBytes;
    private final boolean gzip;
    private @Nullable ByteBuf waiting;
    private boolean borrowed;

    /** @param gzip whether messages may be compressed */
    RequestReader(int maxBytes, boolean gzip) {
        this.maxBytes = maxBytes;
        this.gzip = gzip;
    }

    /** A message that is read in place. It is valid until the next message is requested. */
    private static final class Message extends ByteBufInputStream implements KnownLength {
        Message(ByteBuf buffer, int length) {
            super(buffer, length);
        }
    }

    /**
     * Adds received data without taking ownership of the buffer. The caller must call {@link #retainUnread} afterwards.
     */
    void add(ByteBuf data) {
        if (waiting == null) {
            waiting = data;
            borrowed = true;
        } else {
            waiting.writeBytes(data);
        }
    }

    /**
     * Returns the next message, or null if it has not arrived completely. Throws the status for the client if the
     * message is too large or invalid.
     */
    @Nullable
    InputStream next() throws StatusException {
        ByteBuf from = waiting;
        if (from == null || from.readableBytes() < PREFIX_BYTES) {
            return null;
        }
        long length = from.getUnsignedInt(from.readerIndex() + 1);
        if (length > maxBytes) {
            throw tooLarge("received message", length);
        }
        if (from.readableBytes() < PREFIX_BYTES + length) {
            return null;
        }
        boolean compressed = from.readByte() != 0;
        from.skipBytes(PREFIX_BYTES - 1);
        Message message = new Message(from, (int) length);
        return compressed ? decompress(message) : message;
    }

    private InputStream decompress(Message message) throws StatusException {
        if (!gzip) {
            throw new StatusException(Status.INTERNAL.withDescription(
                    "grpc: compressed flag set with identity or empty encoding"));
        }
        byte[] bytes;
        try (GZIPInputStream stream = new GZIPInputStream(message)) {
            bytes = stream.readNBytes(maxBytes + 1);
            message.skipBytes(message.available());
        } catch (IOException e) {
            throw new StatusException(
                    Status.INTERNAL.withDescription("grpc: failed to decompress the received message: " + e));
        }
        if (bytes.length > maxBytes) {
            throw tooLarge("received message after decompression", bytes.length);
        }
        return new ByteArrayInputStream(bytes);
    }

    private StatusException tooLarge(String what, long length) {
        return new StatusException(Status.RESOURCE_EXHAUSTED.withDescription(
                "grpc: " + what + " larger than max (" + length + " vs. " + maxBytes + ")"));
    }

    /** Returns the number of unread bytes. */
    int waitingBytes() {
        return waiting == null ? 0 : waiting.readableBytes();
    }

    /** Copies the unread part of the last added buffer, so that the caller can release it. */
    void retainUnread() {
        ByteBuf rest = waiting;
        if (rest == null) {
            return;
        }
        if (!rest.isReadable()) {
            release();
        } else if (borrowed) {
            waiting = rest.alloc().buffer(rest.readableBytes()).writeBytes(rest);
            borrowed = false;
        } else {
            rest.discardSomeReadBytes();
        }
    }

    /** Releases buffered data. The reader must not be used afterwards. */
    void release() {
        if (waiting != null && !borrowed) {
            waiting.release();
        }
        waiting = null;
        borrowed = false;
    }
}
