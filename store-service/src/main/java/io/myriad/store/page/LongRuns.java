package io.myriad.store.page;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Free runs that are too long for a bucket, indexed by position and by length. There are few, so the cost of ordered
 * maps does not matter. Not thread-safe.
 */
final class LongRuns {
    private final TreeMap<Integer, Integer> byStart = new TreeMap<>();
    /** Length and start page packed into one long, so that runs sort by length and then by position. */
    private final TreeSet<Long> byLength = new TreeSet<>();

    int size() {
        return byStart.size();
    }

    void add(int start, int length) {
        byStart.put(start, length);
        byLength.add(key(start, length));
    }

    /** Removes the run that begins at a page; returns its length. */
    int removeStartingAt(int start) {
        int length = lengthAt(start);
        byStart.remove(start);
        byLength.remove(key(start, length));
        return length;
    }

    /** The length of the run that begins at a page. */
    int lengthAt(int start) {
        Integer length = byStart.get(start);
        if (length == null) {
            throw new IllegalStateException("no long run begins at page " + start);
        }
        return length;
    }

    /** Returns the first page of the run that ends at {@code lastPage}. */
    int startOfRunEndingAt(int lastPage) {
        Map.Entry<Integer, Integer> run = byStart.floorEntry(lastPage);
        if (run == null || run.getKey() + run.getValue() - 1 != lastPage) {
            throw new IllegalStateException("no long run ends at page " + lastPage);
        }
        return run.getKey();
    }

    /**
     * Returns the first page of the best-fitting run (shortest, then lowest) of at least this length, or -1 if there is
     * none.
     */
    int firstFitting(int length) {
        Long found = byLength.ceiling(key(0, length));
        return found == null ? -1 : (int) (long) found;
    }

    private static long key(int start, int length) {
        return (long) length << Integer.SIZE | start;
    }
}
