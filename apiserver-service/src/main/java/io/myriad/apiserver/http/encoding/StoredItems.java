package io.myriad.apiserver.http.encoding;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.myriad.api.codec.ByteSink;
import io.myriad.api.codec.Protobuf;
import io.myriad.api.codec.Varints;
import io.myriad.apiserver.http.stream.BodyChunk;
import io.myriad.apiserver.http.stream.ChunkSink;
import io.myriad.apiserver.http.stream.ChunkedBody;
import io.myriad.apiserver.http.stream.FramedChunk;
import io.myriad.apiserver.storage.CachedObject;

/** Writes the items of a protobuf list as they are stored. Several threads copy them into the chunks that are sent. */
final class StoredItems {
    static final int FIELD = 2;
    /** The sizes of up to this many items are summed on the calling thread, in a fraction of a millisecond. */
    private static final int FEW = 1_000;
    /** Two blocks ahead are enough, because copying is faster than sending. */
    private static final int AHEAD = 2;

    private final Iterator<CachedObject> items;
    private final ChunkedBody body;
    private @Nullable CachedObject next;

    private StoredItems(Iterator<CachedObject> items, ChunkedBody body) {
        this.items = items;
        this.body = body;
        this.next = items.hasNext() ? items.next() : null;
    }

    private static long size(CachedObject item) {
        return Protobuf.fieldSize(item.size());
    }

    /** Returns the encoded sizes of the items in a list. */
    static LongSummaryStatistics sizes(List<CachedObject> items) {
        ParallelEncoder<LongSummaryStatistics> sizes = new ParallelEncoder<>();
        sizes.add(() -> items.stream().mapToLong(StoredItems::size).summaryStatistics(), items.size() < FEW);
        return sizes.next();
    }

    /** Writes the items sequentially into any sink. */
    static void write(List<CachedObject> items, ByteSink out) {
        for (CachedObject item : items) {
            write(StoredMessage.WHOLE, item, out);
        }
    }

    /** Writes a part of an object as an item. */
    static void write(StoredMessage part, CachedObject item, ByteSink out) {
        out.write(Protobuf.lengthDelimitedTag(FIELD));
        Varints.write(part.size(item), out);
        part.write(item, out);
    }

    /** Writes the items of a long list, filling chunks in parallel. */
    static void send(List<CachedObject> items, ChunkedBody body) {
        new StoredItems(items.iterator(), body).send();
    }

    private void send() {
        body.flush();
        ParallelEncoder<Queue<BodyChunk>> ahead = new ParallelEncoder<>(AHEAD);
        Queue<BodyChunk> copied = new ArrayDeque<>();
        try {
            while (next != null || !ahead.isEmpty()) {
                while (next != null && !ahead.isFull()) {
                    List<CachedObject> block = blockFrom(next);
                    ahead.add(() -> copy(block), next == null);
                }
                copied = ahead.next();
                while (!copied.isEmpty()) {
                    body.send(copied.remove());
                }
            }
        } finally {
            copied.forEach(BodyChunk::drop);
            ahead.discard(chunks -> chunks.forEach(BodyChunk::drop));
        }
    }

    /** Takes as many items as fit into a chunk, but at least {@code first}. */
    private List<CachedObject> blockFrom(CachedObject first) {
        List<CachedObject> block = new ArrayList<>();
        long left = FramedChunk.BYTES;
        CachedObject item = first;
        do {
            block.add(item);
            left -= size(item);
            item = items.hasNext() ? items.next() : null;
        } while (item != null && size(item) <= left);
        next = item;
        return block;
    }

    private Queue<BodyChunk> copy(List<CachedObject> block) {
        Queue<BodyChunk> chunks = new ArrayDeque<>();
        ChunkSink sink = body.part(chunks::add);
        boolean whole = false;
        try {
            write(block, sink);
            sink.flush();
            whole = true;
            return chunks;
        } finally {
            if (!whole) {
                sink.drop();
                chunks.forEach(BodyChunk::drop);
            }
        }
    }
}
