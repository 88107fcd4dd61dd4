package io.myriad.store.page;

import java.util.Arrays;

/**
 * The free pages of a file, kept as runs of contiguous pages in a <em>segregated free list</em>.
 *
 * <p><b>Design.</b> Runs shorter than {@value #LONG} pages have one bucket per length. A two-word bitmap marks the
 * non-empty buckets, so finding the smallest length that fits takes one or two instructions. A bucket is a
 * {@link PageSet}, which finds its lowest page in constant time. Longer runs are in an ordered map ({@link LongRuns}).
 * Allocation is best fit: it takes the lowest of the shortest runs that fit, and puts the remainder into the bucket for
 * its new length. Low addresses fill first, so the end of the file becomes free and can be truncated.
 *
 * <p><b>Coalescing.</b> One byte per page, the <em>boundary tag</em>, holds a free run's length at its first and last
 * page and is 0 elsewhere. The pages before and after a released run are either in use or the end of a free run, so two
 * tags tell which runs it merges with.
 *
 * <p><b>Invariants.</b> Every free page is in exactly one run; no two runs are adjacent; tags are non-zero only at the
 * ends of free runs; the bitmap has a bit set for each non-empty bucket.
 *
 * <p><b>Cost.</b> Allocating and releasing touch a few words, regardless of file size and fragmentation: O(1) for short
 * runs, O(log of the number of long runs) for long ones. Memory: one byte per page of the file, plus the buckets'
 * blocks. Not thread-safe.
 *
 * <p><b>Example.</b> Pages 2, 3, 4 and 7 of ten are free: the tags are {@code 0 0 3 0 3 0 0 1 0 0}, bucket 3 holds page
 * 2, bucket 1 holds page 7, and the bitmap is {@code 1010}. Allocating two pages finds bucket 3 (the first set bit from
 * bit 2 on), returns 2 and leaves {@code 0 0 0 0 1 0 0 1 0 0}: bucket 1 holds 4 and 7. Releasing 5 and 6 finds the tags
 * of 4 and 7 and creates one run of four pages that starts at 4.
 *
 * <p>Pages that a reader may still access are not in this list; {@link PinnedRuns} holds them until the reader closes.
 *
 * <p>Segregated fits are described in Wilson, Johnstone, Neely, Boles: Dynamic Storage Allocation, A Survey and
 * Critical Review (1995); boundary tags are Knuth's (The Art of Computer Programming 1, 2.5).
 */
final class FreeList {

    /** Runs of at least this many pages are kept in {@link LongRuns} instead of a bucket. */
    static final int LONG = 127;

    /** Maximum file size in pages (8 TiB). */
    static final int MAX_PAGES = Integer.MAX_VALUE - 8;

    /** The result of an allocation when no free run is long enough. */
    static final int NONE = -1;

    private final PageSet[] buckets = new PageSet[LONG];
    private final LongRuns longRuns = new LongRuns();
    /** Bit n is set if bucket n is not empty. Buckets from 64 on are in the second word. */
    private long filled;
    private long filledHigh;
    private byte[] tags;
    private int pages;
    private long freePages;

    /** Creates the free list of a file whose pages are all in use. */
    FreeList(int pages) {
        this.pages = pages;
        this.tags = new byte[Math.max(pages, 1024)];
        Arrays.setAll(buckets, length -> new PageSet());
    }

    /** Returns the total number of pages in the file. */
    int pages() {
        return pages;
    }

    long freePages() {
        return freePages;
    }

    /** Number of free runs. */
    int runs() {
        int runs = longRuns.size();
        for (PageSet bucket : buckets) {
            runs += bucket.size();
        }
        return runs;
    }

    /** Records that the file has grown, to at most {@link #MAX_PAGES}. The new pages are in use. */
    void extend(int newPages) {
        if (newPages < pages || newPages > MAX_PAGES) {
            throw new IllegalArgumentException(
                    "cannot grow from " + pages + " to " + newPages + " pages, at most " + MAX_PAGES);
        }
        if (newPages > tags.length) {
            tags = Arrays.copyOf(tags, Math.clamp(newPages + (newPages >> 2L), newPages, MAX_PAGES));
        }
        pages = newPages;
    }

    /**
     * Allocates a run of pages.
     *
     * @return its first page, or {@link #NONE} if no free run is long enough
     */
    int allocate(int length) {
        checkLength(length);
        int bucket = firstFilled(length);
        int start = bucket == LONG ? longRuns.firstFitting(length) : buckets[bucket].first();
        return start == NONE ? NONE : take(start, length);
    }

    /**
     * Allocates the lowest candidate run that fits if it starts before page {@code limit}; otherwise returns
     * {@link #NONE}. Defragmentation uses this to move data toward the start of the file.
     */
    int allocateBelow(int length, int limit) {
        checkLength(length);
        int lowest = lowest(length);
        return lowest >= limit ? NONE : take(lowest, length);
    }

    /**
     * Returns the lowest start among the first run of each bucket that fits and the best-fitting long run;
     * {@code Integer.MAX_VALUE} if no run fits.
     */
    private int lowest(int length) {
        int longRun = longRuns.firstFitting(length);
        int lowest = longRun == NONE ? Integer.MAX_VALUE : longRun;
        for (int bucket = firstFilled(length); bucket < LONG; bucket = firstFilled(bucket + 1)) {
            lowest = Math.min(lowest, buckets[bucket].first());
        }
        return lowest;
    }

    /** Whether {@link #allocateBelow} would find a run. */
    boolean fitsBelow(int length, int limit) {
        return lowest(length) < limit;
    }

    /** Returns the first non-empty bucket for runs of at least this length, or {@link #LONG} if there is none. */
    private int firstFilled(int length) {
        if (length >= LONG) {
            return LONG;
        }
        long low = length < Long.SIZE ? filled & -1L << length : 0;
        if (low != 0) {
            return Long.numberOfTrailingZeros(low);
        }
        long high = length < Long.SIZE ? filledHigh : filledHigh & -1L << length;
        return high == 0 ? LONG : Long.SIZE + Long.numberOfTrailingZeros(high);
    }

    /** Sets or clears a bucket's bit in the bitmap. */
    private void mark(int bucket, boolean isFilled) {
        long bit = 1L << bucket;
        if (bucket < Long.SIZE) {
            filled = isFilled ? filled | bit : filled & ~bit;
        } else {
            filledHigh = isFilled ? filledHigh | bit : filledHigh & ~bit;
        }
    }

    /** Allocates the first {@code length} pages of the free run at {@code start}, which must be long enough. */
    private int take(int start, int length) {
        int found = remove(start);
        if (found > length) {
            insert(start + length, found - length);
        }
        freePages -= length;
        return start;
    }

    /**
     * Frees a run of used pages. It need not match an earlier allocation.
     *
     * @throws IllegalStateException if its first or last page is the boundary of a free run. Freeing pages inside a
     *         free run is not detected; the caller must prevent it
     */
    void release(int start, int length) {
        checkLength(length);
        if (start < 0 || start > pages - length) {
            throw new IllegalArgumentException(
                    "pages " + start + " to " + (start + length - 1) + " of a file of " + pages);
        }
        if (tags[start] != 0 || tags[start + length - 1] != 0) {
            throw new IllegalStateException("pages " + start + " to " + (start + length - 1) + " are already free");
        }
        int from = start;
        int to = start + length;
        if (from > 0 && tags[from - 1] != 0) {
            int tag = tags[from - 1];
            from = tag == LONG ? longRuns.startOfRunEndingAt(from - 1) : from - tag;
            remove(from);
        }
        if (to < pages && tags[to] != 0) {
            to += remove(to);
        }
        insert(from, to - from);
        freePages += length;
    }

    /** Removes the free pages at the end of the file; returns the new number of pages. */
    int cutTail() {
        if (pages > 0 && tags[pages - 1] != 0) {
            int tag = tags[pages - 1];
            int start = tag == LONG ? longRuns.startOfRunEndingAt(pages - 1) : pages - tag;
            freePages -= remove(start);
            pages = start;
        }
        return pages;
    }

    /** Receives runs of contiguous pages. */
    @FunctionalInterface
    interface RunConsumer {
        void accept(int start, int length);
    }

    /** Visits all free runs in ascending order. */
    void forEach(RunConsumer consumer) {
        for (int page = 0; page < pages;) {
            int length = lengthAt(page);
            if (length > 0) {
                consumer.accept(page, length);
            }
            page += Math.max(length, 1);
        }
    }

    /** Returns the length of the free run that starts at a page, or 0 if none starts there. */
    private int lengthAt(int start) {
        return tags[start] == LONG ? longRuns.lengthAt(start) : tags[start];
    }

    private int remove(int start) {
        int tag = tags[start];
        if (tag == LONG) {
            return removeLong(start);
        }
        removeShort(start, tag);
        return tag;
    }

    private void removeShort(int start, int length) {
        PageSet bucket = buckets[length];
        bucket.remove(start);
        if (bucket.isEmpty()) {
            mark(length, false);
        }
        untag(start, length);
    }

    private int removeLong(int start) {
        int length = longRuns.removeStartingAt(start);
        untag(start, length);
        return length;
    }

    private void untag(int start, int length) {
        tags[start] = 0;
        tags[start + length - 1] = 0;
    }

    private void insert(int start, int length) {
        byte tag = (byte) Math.min(length, LONG);
        tags[start] = tag;
        tags[start + length - 1] = tag;
        if (tag == LONG) {
            longRuns.add(start, length);
        } else {
            buckets[length].add(start);
            mark(length, true);
        }
    }

    /** Throws unless tags, buckets and bitmap agree and no two runs are adjacent. For tests; it scans every page. */
    void checkInvariants() {
        long found = 0;
        int runs = 0;
        int lastEnd = -1;
        for (int page = 0; page < pages;) {
            int length = lengthAt(page);
            if (length == 0) {
                page++;
                continue;
            }
            boolean known = length >= LONG || buckets[length].contains(page) && firstFilled(length) == length;
            if (page == lastEnd || tags[page + length - 1] != tags[page] || !known) {
                throw new IllegalStateException("free run of " + length + " pages at " + page);
            }
            for (int inner = page + 1; inner < page + length - 1; inner++) {
                if (tags[inner] != 0) {
                    throw new IllegalStateException("tag within the free run of " + length + " pages at " + page);
                }
            }
            found += length;
            runs++;
            page += length;
            lastEnd = page;
        }
        if (found != freePages || runs != runs()) {
            throw new IllegalStateException(
                    found + " free pages in " + runs + " runs, counted " + freePages + " in " + runs());
        }
        for (int length = 1; length < LONG; length++) {
            if (buckets[length].isEmpty() == (firstFilled(length) == length)) {
                throw new IllegalStateException("bit of bucket " + length);
            }
        }
    }

    private static void checkLength(int length) {
        if (length <= 0) {
            throw new IllegalArgumentException("a run of " + length + " pages");
        }
    }
}
