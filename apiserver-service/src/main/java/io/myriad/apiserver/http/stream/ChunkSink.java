package io.myriad.apiserver.http.stream;

import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteSink;

/** Buffers a part of a response body in pooled chunks. */
public final class ChunkSink implements ByteSink {
    private final Supplier<BodyChunk> empty;
    private final Consumer<BodyChunk> full;
    private final byte[] single = new byte[1];
    private @Nullable BodyChunk chunk;

    /**
     * @param empty supplies empty chunks
     * @param full receives each full chunk
     */
    ChunkSink(Supplier<BodyChunk> empty, Consumer<BodyChunk> full) {
        this.empty = empty;
        this.full = full;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        int from = offset;
        int left = length;
        while (left > 0) {
            BodyChunk into = chunk;
            if (into == null) {
                into = empty.get();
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

    /** Passes on the current chunk, even if it is not full. */
    public void flush() {
        BodyChunk gathered = chunk;
        if (gathered != null && !gathered.isEmpty()) {
            chunk = null;
            full.accept(gathered);
        }
    }

    /** Discards the current chunk. */
    public void drop() {
        if (chunk != null) {
            chunk.drop();
            chunk = null;
        }
    }
}
