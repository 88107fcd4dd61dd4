package io.myriad.store.page;

import java.nio.ByteBuffer;

import org.jspecify.annotations.Nullable;

/**
 * One of the two meta pages, which point to the current state of the file. Writing a meta page atomically commits a
 * state together with its applied index.
 *
 * <p>Layout, big-endian, with sizes in bytes: magic 8, format 4, page size 4, transaction ID 8, applied index 8,
 * applied term 8, root of the tree 12, index of the page map 12, number of pages 4, zeros, and in the last four bytes
 * the CRC-32C of the rest.
 *
 * @param transaction ID of the transaction that wrote the state; its lowest bit selects the meta page
 * @param appliedIndex index of the last Raft log entry applied to the state
 * @param appliedTerm term of that entry
 * @param root the tree's root node; the null extent if the tree is empty
 * @param mapIndex location of the index of the page map's chunks
 * @param pages length of the file in pages; free pages at its end may have been truncated since
 */
record MetaPage(long transaction, long appliedIndex, long appliedTerm, Extent root, Extent mapIndex, int pages) {

    static final int PAGES = 2;

    private static final long MAGIC = 0x4D5952504147450AL;
    /**
     * The current file format. Format 1 stored a long value entirely in its run; such files are still read, and new
     * transactions write format 2.
     */
    private static final int FORMAT = 2;
    private static final int OLDEST_FORMAT = 1;
    private static final int CHECKSUM_OFFSET = Pages.PAGE_BYTES - Integer.BYTES;

    /** Returns the number of the meta page that this transaction writes. */
    int page() {
        return (int) (transaction & 1);
    }

    ByteBuffer encode() {
        ByteBuffer page = ByteBuffer.allocate(Pages.PAGE_BYTES);
        page.putLong(MAGIC).putInt(FORMAT).putInt(Pages.PAGE_BYTES);
        page.putLong(transaction).putLong(appliedIndex).putLong(appliedTerm);
        root.encode(page);
        mapIndex.encode(page);
        page.putInt(pages);
        page.putInt(CHECKSUM_OFFSET, Pages.checksum(page.slice(0, CHECKSUM_OFFSET)));
        return page.clear();
    }

    /** Decodes a meta page; returns null if it is invalid. */
    static @Nullable MetaPage decode(ByteBuffer page) {
        if (page.remaining() < Pages.PAGE_BYTES
                || page.getInt(CHECKSUM_OFFSET) != Pages.checksum(page.slice(0, CHECKSUM_OFFSET))
                || page.getLong() != MAGIC || !isKnown(page.getInt()) || page.getInt() != Pages.PAGE_BYTES) {
            return null;
        }
        return new MetaPage(page.getLong(), page.getLong(), page.getLong(), Extent.decode(page), Extent.decode(page),
                page.getInt());
    }

    private static boolean isKnown(int format) {
        return format >= OLDEST_FORMAT && format <= FORMAT;
    }

    /** Returns the error message for a file without a valid meta page. */
    static String problem(ByteBuffer firstPage) {
        if (firstPage.limit() < Pages.PAGE_BYTES || firstPage.getLong(0) != MAGIC) {
            return "not a page file, or both meta pages are invalid";
        }
        if (!isKnown(firstPage.getInt(8)) || firstPage.getInt(12) != Pages.PAGE_BYTES) {
            return "format " + firstPage.getInt(8) + " with pages of " + firstPage.getInt(12)
                    + " bytes, this version reads format " + FORMAT + " with pages of " + Pages.PAGE_BYTES + " bytes";
        }
        return "both meta pages are invalid";
    }
}
