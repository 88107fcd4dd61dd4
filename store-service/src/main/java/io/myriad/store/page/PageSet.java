package io.myriad.store.page;

import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A set of page numbers with constant-time access to the smallest: a hierarchical bitmap in which each summary bit
 * covers 64 bits.
 *
 * <p>Bits are stored in blocks of {@value #BLOCK_PAGES} pages that exist only while they are not empty, so the size of
 * a set depends on its content and not on the length of the file: 536 bytes per block, plus a reference per block.
 * There are two summary words per block and two per set; a set over more than 64 GiB of file checks one more word for
 * each further 64 GiB to find its first page. The last emptied block is reused, so a set that alternates between empty
 * and one page creates no garbage. Not thread-safe.
 */
final class PageSet {

    static final int BLOCK_PAGES = 64 * 64;

    private static final int BLOCK_BITS = 12;

    /**
     * Index of a block's summary word, which marks the block's non-zero words. It is in the same array, so that finding
     * a page causes one cache miss.
     */
    private static final int SUMMARY = 64;

    private long[] @Nullable [] blocks = new long[0][];
    /**
     * Summary bitmap with one bit per allocated block of pages. A second-level summary has one bit per non-zero word of
     * it.
     */
    private long[] present = new long[0];
    private long[] presentSummary = new long[0];
    private int size;
    /** An empty block that is reused before a new one is allocated. */
    private long @Nullable [] spare;

    int size() {
        return size;
    }

    boolean isEmpty() { return size == 0; }

    boolean contains(int page) {
        int at = page >>> BLOCK_BITS;
        long[] block = at < blocks.length ? blocks[at] : null;
        return block != null && (block[page >>> 6 & 63] & 1L << page) != 0;
    }

    /** Adds a page that is not in the set. */
    void add(int page) {
        int at = page >>> BLOCK_BITS;
        if (at >= blocks.length) {
            grow(at + 1);
        }
        long[] block = blocks[at];
        if (block == null) {
            block = spare != null ? spare : new long[SUMMARY + 1];
            spare = null;
            blocks[at] = block;
            present[at >>> 6] |= 1L << at;
            presentSummary[at >>> 12] |= 1L << (at >>> 6);
        }
        int word = page >>> 6 & 63;
        if ((block[word] & 1L << page) != 0) {
            throw new IllegalStateException("page " + page + " is already in the set");
        }
        block[word] |= 1L << page;
        block[SUMMARY] |= 1L << word;
        size++;
    }

    /** Removes a page that is in the set. */
    void remove(int page) {
        int at = page >>> BLOCK_BITS;
        long[] block = at < blocks.length ? blocks[at] : null;
        int word = page >>> 6 & 63;
        if (block == null || (block[word] & 1L << page) == 0) {
            throw new IllegalStateException("page " + page + " is not in the set");
        }
        size--;
        if ((block[word] &= ~(1L << page)) != 0) {
            return;
        }
        if ((block[SUMMARY] &= ~(1L << word)) != 0) {
            return;
        }
        blocks[at] = null;
        spare = block;
        if ((present[at >>> 6] &= ~(1L << at)) == 0) {
            presentSummary[at >>> 12] &= ~(1L << (at >>> 6));
        }
    }

    /** Returns the smallest page. The set must not be empty. */
    int first() {
        for (int top = 0; top < presentSummary.length; top++) {
            if (presentSummary[top] != 0) {
                int word = top << 6 | Long.numberOfTrailingZeros(presentSummary[top]);
                int at = word << 6 | Long.numberOfTrailingZeros(present[word]);
                long[] block = Objects.requireNonNull(blocks[at]);
                int inBlock = Long.numberOfTrailingZeros(block[SUMMARY]);
                return at << BLOCK_BITS | inBlock << 6 | Long.numberOfTrailingZeros(block[inBlock]);
            }
        }
        throw new IllegalStateException("the set is empty");
    }

    private void grow(int wanted) {
        int length = Math.max(wanted, blocks.length + (blocks.length >> 1));
        blocks = Arrays.copyOf(blocks, length);
        present = Arrays.copyOf(present, (length + 63) >>> 6);
        presentSummary = Arrays.copyOf(presentSummary, (present.length + 63) >>> 6);
    }
}
