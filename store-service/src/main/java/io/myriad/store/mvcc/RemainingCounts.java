package io.myriad.store.mvcc;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Caches the number of keys that remain after the last page of a paginated range at a past revision. Every page reports
 * a count, but the index has counts only for the current revision, so without this cache each page would visit all
 * remaining keys.
 *
 * <p>The cache is direct-mapped: an entry replaces another in the same slot. Thread-safe without locks: entries are
 * immutable and never become stale, and a lost one is recomputed.
 */
final class RemainingCounts {
    static final long UNKNOWN = -1;
    private static final int SLOTS = 64;
    /** Ranges with longer keys are not cached; a key can be as large as a request. */
    private static final int MAX_KEY_BYTES = 4_096;

    private record Entry(byte[] from, byte[] to, long revision, long count) {}

    private final @Nullable Entry[] entries = new Entry[SLOTS];

    /** Returns the cached key count for a query that continues a paginated range, or {@link #UNKNOWN}. */
    long of(RangeQuery query) {
        Entry entry = entries[slot(query)];
        return entry != null && entry.revision == query.revision() && Arrays.equals(entry.from, query.keys().from())
                && Arrays.equals(entry.to, query.keys().to()) ? entry.count : UNKNOWN;
    }

    /** Caches the number of remaining keys if the result is a page with more to follow. */
    void remember(RangeQuery query, RangeResult page) {
        byte[] to = query.keys().to();
        if (to == null || !page.more() || page.size() == 0 || query.isSorted() || query.isFiltered()) {
            return;
        }
        byte[] last = page.versions()[page.size() - 1].key();
        if (last.length + to.length <= MAX_KEY_BYTES) {
            entries[slot(query)] = new Entry(Arrays.copyOf(last, last.length + 1), to, query.revision(),
                    page.count() - page.size());
        }
    }

    /** Returns the cache slot of a query, which is the same for all pages of one range. */
    private static int slot(RangeQuery query) {
        return Math.floorMod(31 * Arrays.hashCode(query.keys().to()) + Long.hashCode(query.revision()), SLOTS);
    }
}
