package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Reassembles the gRPC messages of each stream from their parts. */
final class Messages implements RawGrpcClient.Receiver {
    /** Size of the gRPC message prefix: compressed flag (always 0 here) and length. */
    private static final int PREFIX_BYTES = 5;

    private final Consumer consumer;
    /** Buffers with the incomplete message of each stream. */
    private final Map<Integer, ByteBuffer> parts = new HashMap<>();

    /** Receives complete messages. */
    interface Consumer {
        /** Receives a message. The buffer is valid only during the call. */
        void message(int stream, ByteBuffer message) throws IOException;

        void end(int stream) throws IOException;
    }

    Messages(Consumer consumer) {
        this.consumer = consumer;
    }

    @Override
    public void data(int stream, ByteBuffer part) throws IOException {
        ByteBuffer before = parts.remove(stream);
        ByteBuffer all = before == null
                ? part
                : ByteBuffer.allocate(before.remaining() + part.remaining()).put(before).put(part).flip();
        while (all.remaining() >= PREFIX_BYTES
                && all.remaining() - PREFIX_BYTES >= all.getInt(all.position() + 1)) {
            int length = all.getInt(all.position() + 1);
            consumer.message(stream, all.slice(all.position() + PREFIX_BYTES, length));
            all.position(all.position() + PREFIX_BYTES + length);
        }
        if (all.hasRemaining()) {
            parts.put(stream, ByteBuffer.allocate(all.remaining()).put(all).flip());
        }
    }

    @Override
    public void end(int stream) throws IOException {
        parts.remove(stream);
        consumer.end(stream);
    }
}
