package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.PastChanges;

/**
 * The latest part of a resource's history, as far as time and memory allow. A watch delivers the oldest changes first,
 * and those are useless without all later ones. So the history is read in ranges, from the newest to the oldest, and a
 * range that is too large or too slow does not discard the newer ones.
 *
 * @param after the revision before the first one that was read
 * @param changes all changes after that revision, in revision order
 */
record RecentChanges(long after, List<Change> changes) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long FIRST_REVISIONS = 512;
    /** Multiplies the history's length after a range without changes, and divides a first range that has failed. */
    private static final int LARGE_FACTOR = 16;

    /** Reads one range; see {@link PastChanges#read}. */
    interface Source {
        @Nullable
        List<Change> changes(long after, long to, Duration timeout, LongPredicate memory) throws InterruptedException;
    }

    /**
     * Reads the changes up to revision {@code latest}, going back at most to those after {@code oldest}.
     *
     * @param memory charges bytes to a budget, or releases them if negative, and returns whether they fit
     */
    static RecentChanges read(Source source, long oldest, long latest, LongPredicate memory)
            throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Deque<List<Change>> ranges = new ArrayDeque<>();
        long after = latest;
        long length = Math.min(FIRST_REVISIONS, latest - oldest);
        int factorIfEmpty = LARGE_FACTOR;
        long charged = 0;
        try {
            while (after > oldest && length > 0 && System.nanoTime() < deadline) {
                long from = Math.max(oldest, latest - length);
                long to = after;
                List<Change> read = source.changes(from, to, Duration.ofNanos(deadline - System.nanoTime()), memory);
                if (read == null) {
                    length = lengthAfterFailure(length, latest - after);
                    factorIfEmpty = 2;
                    continue;
                }
                List<Change> range = read.stream().takeWhile(change -> change.revision() <= to).toList();
                long bytes = PastChanges.sizeOf(range);
                charged += bytes;
                ranges.addFirst(range);
                after = from;
                length = memory.test(bytes) ? length * (range.isEmpty() ? factorIfEmpty : 2) : 0;
            }
        } finally {
            var _ = memory.test(-charged);
        }
        return new RecentChanges(after, ranges.stream().flatMap(List::stream).toList());
    }

    /** Returns the next length of the history to try, or 0 if at least half of the failed length has been read. */
    private static long lengthAfterFailure(long failed, long read) {
        if (read == 0) {
            return failed / LARGE_FACTOR;
        }
        return failed > 2 * read ? 2 * read : 0;
    }
}
