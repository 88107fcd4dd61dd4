package io.myriad.store.mvcc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

import org.jspecify.annotations.Nullable;

/**
 * Keeps recently used values in memory. Keys, revisions and leases are always in memory; a value that is also on disk
 * can be evicted and is read again on demand.
 *
 * <p><b>Eviction</b> uses the clock algorithm: a hand moves over the keys in order, clears the reference bit of values
 * that have one and evicts the others. It only runs when the limit is exceeded, after a checkpoint, on the checkpoint's
 * thread. Reading a value sets its bit. An evicted value is cached again when it is read a second time before the hand
 * has passed, so that a full scan does not evict frequently used values. Writes are not affected.
 *
 * <p>If more was written since the last checkpoint than the whole cache holds, the hand would have to pass all keys to
 * find it. Those values are therefore evicted first, in the order in which they were written, unless they have been
 * read.
 *
 * <p>The clock algorithm approximates LRU: Corbató, A Paging Experiment with the Multics System (1968).
 *
 * <p>{@link #load} and {@link #read} are thread-safe. {@link #evict} must be called by one thread at a time, while
 * compaction is paused ({@link MvccStore#pin}).
 *
 * <p>Values are evicted from their versions, since a separate cache would add a lookup to each read. They are found
 * again by revision, because defragmentation moves pages.
 */
final class ValueCache {

    /** A cache that never evicts. */
    static final ValueCache UNBOUNDED_CACHE = new ValueCache((revisions, subRevisions) -> new byte[revisions.length][],
            ValueBudget.UNLIMITED, new ValueCacheStats());

    /** Maximum number of full sweeps of the clock hand. The first may only clear reference bits. */
    private static final int ROUNDS = 2;
    /**
     * Eviction frees this fraction (1/n) of the budget in addition to the excess, so that frequently read values can be
     * cached again.
     */
    private static final int HEADROOM_DIVISOR = 16;

    private final ValueSource source;
    private final ValueBudget budget;
    private final ValueCacheStats stats;
    private final AtomicLong savedBytes = new AtomicLong();
    /** Bytes of evicted values that may be cached again before the next eviction. */
    private final AtomicLong headroomBytes = new AtomicLong();
    private byte[] hand = new byte[0];
    /** The end position of the event history at the last eviction. */
    private long seenEvents;

    ValueCache(ValueSource source, ValueBudget budget, ValueCacheStats stats) {
        this.source = source;
        this.budget = budget;
        this.stats = stats;
    }

    /** Size of the evicted values. */
    long savedBytes() {
        return savedBytes.get();
    }

    /** Updates the accounting for a version that compaction has removed. */
    void removed(KeyVersion version) {
        savedBytes.addAndGet(-version.leaveCache());
    }

    /** Updates the accounting for a version that was loaded in evicted form. */
    void loadedEvicted(KeyVersion version) {
        savedBytes.addAndGet(version.savedBytes());
    }

    /** Reads one full key-value from storage. Throws {@link CompactedException} if it was compacted. */
    byte[] read(KeyVersion version) {
        return readSorted(new KeyVersion[]{version})[0];
    }

    /**
     * Replaces the versions whose values are evicted by copies that include them. Throws {@link CompactedException} if
     * a value was compacted, and {@link UncheckedIOException} if the read fails.
     *
     * @param accessed whether the read counts as a cache access; false for scans, which must not affect the cache
     */
    static void load(KeyVersion[] versions, int count, boolean accessed) {
        int absent = 0;
        for (int i = 0; i < count; i++) {
            if (!versions[i].isResident()) {
                absent++;
            } else if (accessed) {
                versions[i].mark();
            }
        }
        if (absent > 0) {
            loadAbsent(versions, count, absent, accessed);
        }
    }

    /** Returns the total size of the key-values whose values are evicted. */
    static long absentBytes(KeyVersion[] versions, int count) {
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            bytes += versions[i].isResident() ? 0 : versions[i].size();
        }
        return bytes;
    }

    /** Throws {@link ResultTooLargeException} if the evicted values of the versions exceed the limit for one result. */
    void checkSize(KeyVersion[] versions, int count) {
        long bytes = absentBytes(versions, count);
        long limit = budget.resultBytes();
        if (bytes > limit) {
            throw new ResultTooLargeException(bytes, limit);
        }
    }

    private static void loadAbsent(KeyVersion[] versions, int count, int expected, boolean accessed) {
        Integer[] order = new Integer[expected];
        int found = 0;
        // Values may be evicted or cached concurrently. Any that this loop misses are read on demand later.
        for (int i = 0; i < count && found < expected; i++) {
            if (!versions[i].isResident()) {
                order[found++] = i;
            }
        }
        Arrays.sort(order, 0, found, (a, b) -> KeyVersion.compareRevisions(versions[a], versions[b]));
        KeyVersion[] absent = new KeyVersion[found];
        for (int i = 0; i < found; i++) {
            absent[i] = versions[order[i]];
        }
        if (found > 0) {
            ValueCache cache = absent[0].cache();
            byte[][] full = cache.readSorted(absent);
            for (int i = 0; i < found; i++) {
                if (accessed) {
                    cache.admit(absent[i], full[i]);
                }
                versions[order[i]] = absent[i].with(full[i]);
            }
        }
    }

    private void admit(KeyVersion version, byte[] full) {
        boolean again = version.isMarked();
        version.mark();
        if (again && headroomBytes.get() >= full.length) {
            int bytes = version.admit(full);
            if (bytes > 0) {
                headroomBytes.addAndGet(-bytes);
                savedBytes.addAndGet(-bytes);
                stats.admitted();
            }
        }
    }

    private byte[][] readSorted(KeyVersion[] versions) {
        long[] revisions = new long[versions.length];
        int[] subRevisions = new int[versions.length];
        for (int i = 0; i < versions.length; i++) {
            revisions[i] = versions[i].modRevision();
            subRevisions[i] = versions[i].subRevision();
        }
        byte[][] full;
        try {
            full = source.read(revisions, subRevisions);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stats.read(versions.length);
        for (int i = 0; i < full.length; i++) {
            byte @Nullable [] one = full[i];
            if (one == null) {
                throw new CompactedException(versions[i] + " was compacted before it was read");
            }
        }
        return full;
    }

    /**
     * Evicts values until memory use is within the budget.
     *
     * @param view a view whose values have all been persisted
     * @param footprint the size of the view
     */
    void evict(StoreView view, Footprint footprint) {
        long allowed = budget.valueBytesBesideIndex(footprint.indexBytes());
        long excess = footprint.valueBytes() - savedBytes.get() - allowed;
        if (excess > allowed) {
            excess -= evictNew(view.events(), excess + allowed / HEADROOM_DIVISOR);
        }
        seenEvents = view.events().end();
        if (excess > 0) {
            sweep(view, excess + allowed / HEADROOM_DIVISOR);
        }
        headroomBytes.set(Math.max(0, allowed - (footprint.valueBytes() - savedBytes.get())));
    }

    /** Evicts unread values written since the last eviction, oldest first; returns the bytes freed. */
    private long evictNew(EventLog.View events, long bytes) {
        long freed = 0;
        for (long position = Math.max(seenEvents, events.begin()); position < events.end()
                && freed < bytes; position++) {
            KeyVersion version = events.get(position);
            freed += version.isMarked() ? 0 : release(version);
        }
        return freed;
    }

    private void sweep(StoreView view, long bytes) {
        long[] left = {bytes};
        for (int round = 0; left[0] > 0 && round <= ROUNDS; round++) {
            KeyRange ahead = new KeyRange(hand, new byte[0]);
            hand = new byte[0];
            view.forEachNewest(ahead, newest -> {
                for (KeyVersion version = newest; version != null; version = version.previous()) {
                    left[0] -= version.unmark() ? 0 : release(version);
                }
                if (left[0] <= 0) {
                    byte[] key = newest.key();
                    hand = Arrays.copyOf(key, key.length + 1);
                }
                return left[0] > 0;
            });
        }
    }

    private int release(KeyVersion version) {
        int bytes = version.evict(this);
        if (bytes > 0) {
            savedBytes.addAndGet(bytes);
            stats.evicted();
        }
        return bytes;
    }
}
