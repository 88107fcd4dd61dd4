package io.myriad.apiserver.http.stream;

import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteSink;

/** Gathers a part of a body in pooled chunks. */
public final class ChunkSink implements ByteSink {
    private final ResponseStream stream;
    private final Consumer<BodyChunk> full;
    private final byte[] single = new byte[1];
    private @Nullable BodyChunk chunk;

    /**
     * Begins with an empty chunk.
     *
     * @param stream where the chunks will be sent
     * @param full takes each one that is full
     */
    ChunkSink(ResponseStream stream, Consumer<BodyChunk> full) {
        this.stream = stream;
        this.full = full;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0) {
            BodyChunk into = chunk;
            if (into == null) {
                into = stream.newChunk();
                chunk = into;
            }
            int taken = into.add(bytes, from, left);
            from += taken;
            left -= taken;
            if (into.isFull()) {
                flush();
            }
        }
    }

    @Override
    public void write(int b) {
        single[0] = (byte) b;
        write(single, 0, 1);
    }

    /** Passes on what has been gathered, full or not. */
    public void flush() {
        BodyChunk gathered = chunk;
        if (gathered != null && !gathered.isEmpty()) {
            chunk = null;
            full.accept(gathered);
        }
    }

    /** Forgets what has been gathered. */
    public void drop() {
        if (chunk != null) {
            chunk.drop();
            chunk = null;
        }
    }
}
