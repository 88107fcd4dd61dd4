package io.myriad.store.mvcc;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * How many keys are behind the last page of lists at past revisions. Each page has to say that, and the index knows it for
 * the current revision only: without this, each page would visit all keys behind it.
 *
 * <p>One list replaces another with the same place. Thread-safe without locks: entries are immutable and stay true, and a
 * lost one is counted again.
 */
final class RemainingCounts {
    static final long UNKNOWN = -1;
    private static final int PLACES = 64;
    /** Keys may be as long as requests. */
    private static final int MAX_KEY_BYTES = 4_096;

    private record Rest(byte[] from, byte[] to, long revision, long count) {}

    private final @Nullable Rest[] rests = new Rest[PLACES];

    /** The number of keys in the range of a query that continues a list, or {@link #UNKNOWN}. */
    long of(RangeQuery query) {
        Rest rest = rests[place(query)];
        return rest != null && rest.revision == query.revision() && Arrays.equals(rest.from, query.keys().from())
                && Arrays.equals(rest.to, query.keys().to()) ? rest.count : UNKNOWN;
    }

    /** Remembers what is behind the result of a query, if that is a page. */
    void remember(RangeQuery query, RangeResult page) {
        byte[] to = query.keys().to();
        if (to == null || !page.more() || page.size() == 0 || query.isSorted() || query.isFiltered()) {
            return;
        }
        byte[] last = page.versions()[page.size() - 1].key();
        if (last.length + to.length <= MAX_KEY_BYTES) {
            rests[place(query)] = new Rest(Arrays.copyOf(last, last.length + 1), to, query.revision(),
                    page.count() - page.size());
        }
    }

    /** The same for all pages of a list. */
    private static int place(RangeQuery query) {
        return Math.floorMod(31 * Arrays.hashCode(query.keys().to()) + Long.hashCode(query.revision()), PLACES);
    }
}
