package io.myriad.store.page;

import java.nio.ByteBuffer;

/**
 * A reference to a run of contiguous pages: first page, length in bytes, and CRC-32C of its content. Because the
 * checksum is stored in the reference and not in the run, it detects not only torn and flipped bytes but also stale
 * content, when a disk has lost a write. ZFS stores checksums in the same way.
 *
 * @param page the first page; 0 for a null reference, since no run starts at page 0
 * @param bytes length of the content, 0 to {@link #MAX_BYTES}
 * @param values whether the referenced subtree has values in overflow runs
 */
record Extent(int page, int bytes, int checksum, boolean values) implements Content {

    static final Extent NONE = new Extent(0, 0, 0, false);

    static final int ENCODED_BYTES = 12;

    /** Maximum length of a run's content. */
    static final int MAX_BYTES = 1 << 30;

    private static final int VALUES_FLAG = 1 << 31;

    boolean isNone() { return page == 0; }

    /** Number of pages. */
    int pages() {
        return pagesFor(bytes);
    }

    static int pagesFor(int bytes) {
        return (bytes + Pages.PAGE_BYTES - 1) / Pages.PAGE_BYTES;
    }

    @Override
    public int encodedBytes() {
        return ENCODED_BYTES;
    }

    @Override
    public void encode(ByteBuffer target) {
        target.putInt(page).putInt(values ? bytes | VALUES_FLAG : bytes).putInt(checksum);
    }

    /** Reads an extent at the buffer's position. */
    static Extent decode(ByteBuffer source) {
        int at = source.position();
        source.position(at + ENCODED_BYTES);
        return decode(source, at);
    }

    static Extent decode(ByteBuffer source, int at) {
        int bytes = source.getInt(at + 4);
        return new Extent(source.getInt(at), bytes & ~VALUES_FLAG, source.getInt(at + 8), bytes < 0);
    }
}
