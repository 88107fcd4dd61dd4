package io.myriad.store.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

import org.jspecify.annotations.Nullable;

/**
 * One of the two meta pages at the start of a bbolt file; the one with the higher transaction ID is current. Layout
 * after the page header, with sizes in bytes: magic 4, version 4, page size 4, flags 4, root bucket page 8 and sequence
 * 8, freelist page 8, high water mark 8, transaction ID 8, FNV-1a checksum 8.
 *
 * @param root root page of the root bucket
 * @param pages the high water mark: every page in use has a lower ID
 */
record BoltMeta(int pageBytes, long root, long pages, long transaction) {

    static final int PAGES = 2;

    private static final int MAGIC = 0xED0CDAED;
    private static final int VERSION = 2;
    private static final int CHECKED_BYTES = 56;
    private static final int BYTES = CHECKED_BYTES + Long.BYTES;
    /**
     * Stored instead of the free list's page: there is no free list, and a writer has to scan for free pages. etcd does
     * not write one either.
     */
    private static final long NO_FREE_LIST = -1;
    private static final long FNV_BASIS = 0xCBF29CE484222325L;
    private static final long FNV_PRIME = 0x100000001B3L;

    /** Encodes the meta page, including its page header. */
    ByteBuffer encode(long page) {
        ByteBuffer bytes = ByteBuffer.allocate(pageBytes).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putLong(page).putShort((short) BoltLayout.META).putShort((short) 0).putInt(0);
        bytes.putInt(MAGIC).putInt(VERSION).putInt(pageBytes).putInt(0);
        bytes.putLong(root).putLong(0).putLong(NO_FREE_LIST).putLong(pages).putLong(transaction);
        bytes.putLong(fnv1a(bytes.slice(BoltLayout.PAGE_HEADER_BYTES, CHECKED_BYTES)));
        return bytes.clear();
    }

    /** Decodes a meta page, starting at its page header; returns null if it is invalid or has another format. */
    static @Nullable BoltMeta decode(ByteBuffer page) {
        if (page.remaining() < BoltLayout.PAGE_HEADER_BYTES + BYTES) {
            return null;
        }
        ByteBuffer meta = page.slice(page.position() + BoltLayout.PAGE_HEADER_BYTES, BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        if (meta.getInt(0) != MAGIC || meta.getInt(4) != VERSION
                || meta.getLong(CHECKED_BYTES) != fnv1a(meta.slice(0, CHECKED_BYTES))) {
            return null;
        }
        return new BoltMeta(meta.getInt(8), meta.getLong(16), meta.getLong(40), meta.getLong(48));
    }

    private static long fnv1a(ByteBuffer bytes) {
        long hash = FNV_BASIS;
        while (bytes.hasRemaining()) {
            hash = (hash ^ bytes.get() & 0xFF) * FNV_PRIME;
        }
        return hash;
    }
}
