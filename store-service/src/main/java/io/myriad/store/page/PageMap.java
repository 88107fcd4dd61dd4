package io.myriad.store.page;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The allocation state of each page: first page of a run, further page of a run, or free. It takes two bits per page,
 * and is the form in which free pages are stored in the file.
 *
 * <p><b>Design.</b> The map is divided into chunks of one page each, which describe {@value #CHUNK_PAGES} pages (64
 * MiB). Only changed chunks are written, so the cost of a transaction depends on the pages it touched and not on the
 * size of the file, and a list of free runs, which grows with fragmentation, is never written. The start of each run is
 * recorded so that defragmentation can find the last run of the file. Releasing a run twice, or one that was never
 * allocated, is detected immediately, before it could get two owners.
 *
 * <p>Pages that are pinned by readers are free here, because there are no readers after a restart. Memory: one byte per
 * four pages, 6.5 MB for 100 GB. Not thread-safe.
 */
final class PageMap {

    private static final int CHUNK_WORDS = 255;

    /** Number of pages that one chunk describes. */
    static final int CHUNK_PAGES = CHUNK_WORDS * Long.SIZE;

    /** Bytes of a saved chunk: two bits for each of its pages. */
    static final int CHUNK_BYTES = 2 * CHUNK_WORDS * Long.BYTES;

    private long[] first = new long[CHUNK_WORDS];
    private long[] further = new long[CHUNK_WORDS];
    private final BitSet changed = new BitSet();
    private int pages;
    private int usedPages;

    int pages() {
        return pages;
    }

    int usedPages() {
        return usedPages;
    }

    int chunks() {
        return (pages + CHUNK_PAGES - 1) / CHUNK_PAGES;
    }

    /** Returns the live set of dirty chunks. The caller clears their bits as it saves them. */
    BitSet changed() {
        return changed;
    }

    /** Sets the file's length in pages. Truncated pages must be free. */
    void resize(int newPages) {
        int last = newPages < pages ? lastRun(pages) : -1;
        if (last >= 0 && last + runLength(last) > newPages) {
            throw new IllegalStateException(
                    "cannot truncate to " + newPages + " pages, pages from " + last + " are in use");
        }
        int words = (newPages + CHUNK_PAGES - 1) / CHUNK_PAGES * CHUNK_WORDS;
        if (words > first.length) {
            int length = Math.max(words, first.length + (first.length >> 2));
            first = Arrays.copyOf(first, length);
            further = Arrays.copyOf(further, length);
        }
        pages = newPages;
        changed.clear(chunks(), Math.max(chunks(), changed.length()));
    }

    /** Marks a run as allocated. Throws if one of its pages is already in use. */
    void use(int start, int length) {
        for (int page = start; page < start + length; page++) {
            if (isUsed(page)) {
                throw new IllegalStateException("page " + page + " is already in use");
            }
            (page == start ? first : further)[page >>> 6] |= 1L << page;
        }
        usedPages += length;
        change(start, length);
    }

    /** Marks a run as free. Throws unless it matches an allocated run exactly. */
    void free(int start, int length) {
        if (runLength(start) != length) {
            throw new IllegalStateException(
                    "pages " + start + " to " + (start + length - 1) + " are not a run: " + runLength(start)
                            + " pages");
        }
        first[start >>> 6] &= ~(1L << start);
        for (int page = start + 1; page < start + length; page++) {
            further[page >>> 6] &= ~(1L << page);
        }
        usedPages -= length;
        change(start, length);
    }

    private void change(int start, int length) {
        changed.set(start / CHUNK_PAGES, (start + length - 1) / CHUNK_PAGES + 1);
    }

    boolean isUsed(int page) {
        return ((first[page >>> 6] | further[page >>> 6]) >>> page & 1) != 0;
    }

    /** Returns the length of the allocated run that starts at a page, or 0 if none starts there. */
    int runLength(int start) {
        if (start < 0 || start >= pages || (first[start >>> 6] >>> start & 1) == 0) {
            return 0;
        }
        int end = start + 1;
        while (end < pages && (further[end >>> 6] >>> end & 1) != 0) {
            end++;
        }
        return end - start;
    }

    /** Returns the first page of the last run that starts before the given page, or -1 if there is none. */
    int lastRun(int before) {
        if (before <= 0) {
            return -1;
        }
        int word = (before - 1) >>> 6;
        long bits = first[word] & -1L >>> -before;
        while (bits == 0) {
            if (--word < 0) {
                return -1;
            }
            bits = first[word];
        }
        return (word << 6) + 63 - Long.numberOfLeadingZeros(bits);
    }

    /** Visits the runs of free pages in ascending order. */
    void forEachFree(FreeList.RunConsumer consumer) {
        int start = -1;
        for (int page = 0; page < pages; page++) {
            long used = first[page >>> 6] | further[page >>> 6];
            if ((page & 63) == 0 && page + 64 <= pages && used == (start < 0 ? -1L : 0)) {
                page += 63; // skip 64 pages that are all used or all free
            } else if ((used >>> page & 1) == 0) {
                start = start < 0 ? page : start;
            } else if (start >= 0) {
                consumer.accept(start, page - start);
                start = -1;
            }
        }
        if (start >= 0) {
            consumer.accept(start, pages - start);
        }
    }

    /** Writes a chunk's bits at the buffer's position. */
    void save(int chunk, ByteBuffer target) {
        int from = chunk * CHUNK_WORDS;
        for (int word = from; word < from + CHUNK_WORDS; word++) {
            target.putLong(first[word]).putLong(further[word]);
        }
    }

    /** Reads a chunk's bits at the buffer's position. Only for filling a new map. */
    void load(int chunk, ByteBuffer source) {
        int from = chunk * CHUNK_WORDS;
        for (int word = from; word < from + CHUNK_WORDS; word++) {
            first[word] = source.getLong();
            further[word] = source.getLong();
            usedPages += Long.bitCount(first[word] | further[word]);
        }
    }
}
