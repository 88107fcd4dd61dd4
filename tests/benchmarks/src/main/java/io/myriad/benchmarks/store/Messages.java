package io.myriad.benchmarks.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** Puts the messages of each stream together that came in parts. */
final class Messages implements BareCalls.Receiver {
    /** A byte that says whether it is compressed, which it is not, and the length. */
    private static final int PREFIX_BYTES = 5;

    private final Consumer consumer;
    /** What came of messages that are not whole, by stream: a buffer that is being filled. */
    private final Map<Integer, ByteBuffer> parts = new HashMap<>();

    /** Takes whole messages. */
    interface Consumer {
        /** The message is what the buffer has, during the call. */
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
