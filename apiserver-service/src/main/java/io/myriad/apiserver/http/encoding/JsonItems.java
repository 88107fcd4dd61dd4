package io.myriad.apiserver.http.encoding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;

import io.myriad.api.codec.ByteArraySink;
import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.output.ConvertingSink;

/**
 * Writes the items of a JSON array. Those of a long list are encoded, and converted for a {@link ConvertingSink}, in
 * blocks by several threads.
 *
 * @param <T> the item type
 */
final class JsonItems<T> {
    /** The block size in stored bytes, which takes about half a millisecond to encode. */
    private static final int BLOCK_BYTES = 128 << 10;
    /** Fewer blocks are encoded ahead if their items are large. */
    private static final long MAX_AHEAD_BYTES = 2L * ParallelEncoder.MAX_PENDING * BLOCK_BYTES;
    private static final int FIRST_BYTES = 4 << 10;

    private final Iterator<T> items;
    private final ToIntFunction<T> size;
    private final BiConsumer<T, ByteArraySink> encoder;
    private final ByteSink out;
    private final Queue<ByteArraySink> spare = new ArrayDeque<>();
    /** The stored sizes of the blocks that are encoded ahead, and their sum. */
    private final Queue<Long> aheadSizes = new ArrayDeque<>();
    private long aheadBytes;
    private boolean begun;

    private JsonItems(Iterator<T> items, ToIntFunction<T> size, BiConsumer<T, ByteArraySink> encoder, ByteSink out) {
        this.items = items;
        this.size = size;
        this.encoder = encoder;
        this.out = out;
    }

    /**
     * Writes the items, separated by commas.
     *
     * @param size estimates the size of an item in bytes
     * @param encoder appends an item; called concurrently
     */
    static <T> void write(List<T> items, ToIntFunction<T> size, BiConsumer<T, ByteArraySink> encoder, ByteSink out) {
        new JsonItems<>(items.iterator(), size, encoder, out).write();
    }

    private void write() {
        ParallelEncoder<ByteArraySink> ahead = new ParallelEncoder<>();
        while (items.hasNext() || !ahead.isEmpty()) {
            while (items.hasNext() && !ahead.isFull() && aheadBytes < MAX_AHEAD_BYTES) {
                addBlock(ahead);
            }
            ByteArraySink encoded = ahead.next();
            aheadBytes -= aheadSizes.remove();
            if (out instanceof ConvertingSink converting) {
                converting.writeElements(encoded.array(), 0, encoded.size());
            } else {
                out.write(encoded.array(), 0, encoded.size());
            }
            spare.add(encoded);
        }
    }

    private void addBlock(ParallelEncoder<ByteArraySink> ahead) {
        List<T> block = new ArrayList<>();
        long bytes = 0;
        while (items.hasNext() && bytes < BLOCK_BYTES) {
            T item = items.next();
            bytes += size.applyAsInt(item);
            block.add(item);
        }
        aheadSizes.add(bytes);
        aheadBytes += bytes;
        boolean first = !begun;
        begun = true;
        ByteArraySink encoded = spare.isEmpty() ? new ByteArraySink(FIRST_BYTES) : spare.remove();
        encoded.size(0);
        if (out instanceof ConvertingSink converting) {
            ByteSink elements = converting.elements(first, encoded);
            ahead.add(() -> {
                convert(block, first, elements);
                return encoded;
            }, !items.hasNext());
        } else {
            ahead.add(() -> {
                encode(block, first, encoded);
                return encoded;
            }, !items.hasNext());
        }
    }

    private void encode(List<T> block, boolean first, ByteArraySink to) {
        boolean comma = !first;
        for (T item : block) {
            if (comma) {
                to.write(',');
            }
            comma = true;
            encoder.accept(item, to);
        }
    }

    private void convert(List<T> block, boolean first, ByteSink to) {
        ByteArraySink compact = new ByteArraySink(FIRST_BYTES);
        for (T item : block) {
            compact.size(0);
            encode(List.of(item), first && item == block.getFirst(), compact);
            to.write(compact.array(), 0, compact.size());
        }
    }
}
