package io.myriad.store.page;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The type of a run, stored in the first of its {@value #HEADER_BYTES} header bytes. A run has enough data to find the
 * reference to it: a node has its level and first key, a value has its key, and a chunk has its number.
 */
enum RunKind {
    /**
     * A tree node. The header continues with level (1 byte), number of entries (2 bytes) and zeros. See
     * {@link NodePage}.
     */
    NODE,
    /**
     * A long value. The header continues with a zero, key length (2 bytes) and zeros. Key and value follow; the value's
     * last bytes may be in the leaf.
     */
    VALUE,
    /** A chunk of the {@link PageMap}. The header continues with zeros and the chunk number (4 bytes). */
    MAP_CHUNK,
    /**
     * The index of the page map. The header continues with zeros and the number of chunks (4 bytes). The chunks'
     * extents follow.
     */
    MAP_INDEX;

    static final int HEADER_BYTES = 8;

    private static final RunKind[] KINDS = values();

    /** Returns the type byte. It is never 0, so a zeroed page is not a valid run. */
    byte code() {
        return (byte) (ordinal() + 1);
    }

    static RunKind of(ByteBuffer run, int page, Pages pages) throws IOException {
        int code = run.limit() < HEADER_BYTES ? 0 : run.get(0);
        if (code < 1 || code > KINDS.length) {
            throw pages.corrupt(page, "unknown run type " + code);
        }
        return KINDS[code - 1];
    }

    /**
     * Throws if a run with a valid checksum has another type, which means that it or the reference to it was written
     * wrongly.
     */
    void expect(ByteBuffer run, int page, Pages pages) throws IOException {
        RunKind found = of(run, page, pages);
        if (found != this) {
            throw pages.corrupt(page, "found a " + found + ", expected a " + this);
        }
    }
}
