package io.myriad.store.page;

/**
 * Page allocation as a transaction sees it: its allocations and releases take effect as a whole or not at all.
 *
 * <p>Three structures are always consistent: {@link PageMap} has the pages that the newest state uses, {@link FreeList}
 * those that can be allocated, and {@link PinnedRuns} those that are neither: used = not free and not pinned. A run
 * allocated and released in one transaction is part of no state, so it is free again immediately. Not thread-safe.
 */
final class PageSpace {

    private final FreeList free;
    private final PageMap map;
    private final PinnedRuns pinned = new PinnedRuns();
    /** First pages of the runs that the current transaction has allocated. */
    private final PageSet fresh = new PageSet();
    /** New runs are allocated before this page if possible; 0 for no preference. */
    private int limit;

    /** Takes ownership of a page map and builds the free list from it. */
    PageSpace(PageMap map) {
        this.map = map;
        free = new FreeList(map.pages());
        map.forEachFree(free::release);
        cut();
    }

    PageMap map() {
        return map;
    }

    int pages() {
        return free.pages();
    }

    /** Returns the number of pages that can be allocated now without extending the file. */
    long freePages() {
        return free.freePages();
    }

    /** Returns the number of released pages that open readers still pin. */
    long pinnedPages() {
        return pinned.pages();
    }

    /** Makes the rest of the transaction allocate runs before the given page where they fit. */
    void allocateBefore(int page) {
        limit = page;
    }

    boolean fitsBefore(int length, int page) {
        return free.fitsBelow(length, page);
    }

    /** Allocates a run and returns its first page, extending the file if necessary. */
    int take(int length) {
        int start = limit > 0 ? free.allocateBelow(length, limit) : FreeList.NONE;
        if (start == FreeList.NONE) {
            start = free.allocate(length);
        }
        if (start == FreeList.NONE) {
            start = free.pages();
            if (length > FreeList.MAX_PAGES - start) {
                throw new IllegalStateException("page file would exceed " + FreeList.MAX_PAGES + " pages");
            }
            free.extend(start + length);
            map.resize(start + length);
        }
        map.use(start, length);
        fresh.add(start);
        return start;
    }

    /** Whether the current transaction allocated the run that starts at this page. */
    boolean isFresh(int start) {
        return fresh.contains(start);
    }

    /** Frees a run, which must match an earlier allocation exactly. */
    void deallocate(int start, int length) {
        map.free(start, length);
        if (fresh.contains(start)) {
            fresh.remove(start);
            free.release(start, length);
        } else {
            pinned.add(start, length);
        }
    }

    /** Commits the transaction's allocations after it has been synced to disk. */
    void commit(long transaction) {
        pinned.commit(transaction);
        while (!fresh.isEmpty()) {
            fresh.remove(fresh.first());
        }
        limit = 0;
    }

    /** Undoes the allocations and releases of the current transaction. */
    void rollback() {
        while (!fresh.isEmpty()) {
            int start = fresh.first();
            deallocate(start, map.runLength(start));
        }
        pinned.rollback(map::use);
        limit = 0;
    }

    /**
     * Frees the pages that only states older than {@code oldestInUse} need, and drops free pages at the end of the
     * file. Must not be called within a transaction.
     */
    void release(long oldestInUse) {
        pinned.release(oldestInUse, free::release);
        cut();
    }

    private void cut() {
        map.resize(free.cutTail());
    }

    /** Throws unless every page is exactly one of free, used and pinned. For tests; it scans every page. */
    void checkInvariants() {
        free.checkInvariants();
        long[] freeAndEnd = {0, -1};
        free.forEach((start, length) -> {
            if (start <= freeAndEnd[1]) {
                throw new IllegalStateException("free pages " + start + " touch those that end at " + freeAndEnd[1]);
            }
            for (int page = start; page < start + length; page++) {
                if (map.isUsed(page)) {
                    throw new IllegalStateException("page " + page + " is both free and in use");
                }
            }
            freeAndEnd[0] += length;
            freeAndEnd[1] = start + length;
        });
        if (freeAndEnd[0] != free.freePages() || map.pages() != free.pages()
                || freeAndEnd[0] + map.usedPages() + pinned.pages() != free.pages()) {
            throw new IllegalStateException(freeAndEnd[0] + " free, " + map.usedPages() + " used and " + pinned.pages()
                    + " pinned pages of " + free.pages());
        }
    }
}
