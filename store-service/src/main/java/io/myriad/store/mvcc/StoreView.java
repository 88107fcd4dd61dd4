package io.myriad.store.mvcc;

import java.util.Arrays;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/** The whole store at one revision: an immutable index, and the history of events up to that revision. */
public final class StoreView implements ReadView {

    /** The number of versions up to which {@link #unchangedUntil} searches a range. */
    private static final int MAX_SEARCH_STEPS = 1_024;

    private final KeyTree tree;
    private final EventLog.View events;
    private final long revision;
    private final MvccStore store;

    StoreView(KeyTree tree, EventLog.View events, long revision, MvccStore store) {
        this.tree = tree;
        this.events = events;
        this.revision = revision;
        this.store = store;
    }

    @Override
    public long revision() {
        return revision;
    }

    /** The revision of the last compaction of the store, which may be newer than this view. */
    @Override
    public long compactedRevision() {
        return store.compactedRevision();
    }

    @Override
    public @Nullable KeyVersion get(byte[] key) {
        KeyVersion newest = tree.get(key);
        return newest == null || newest.isTombstone() ? null : newest;
    }

    /**
     * If this is no longer the newest view, even its own revision may be reported as compacted. Throws
     * {@link ResultTooLargeException} if the evicted values that the result needs exceed the memory limit.
     */
    @Override
    public RangeResult range(RangeQuery query) {
        RevisionStatus status = status(query.revision());
        if (status != RevisionStatus.AVAILABLE) {
            return RangeResult.unavailable(status, revision);
        }
        try {
            return isCurrent(query) ? rangeCurrent(query) : rangePast(query);
        } catch (CompactedException e) {
            return RangeResult.unavailable(RevisionStatus.COMPACTED, revision);
        }
    }

    private boolean isCurrent(RangeQuery query) {
        return query.revision() <= 0 || query.revision() == revision;
    }

    /**
     * Returns the size of the evicted key-values that a range would read, without reading them; 0 if the revision
     * cannot be read.
     */
    public long bytesToRead(RangeQuery query) {
        if (query.countOnly() || status(query.revision()) != RevisionStatus.AVAILABLE) {
            return 0;
        }
        boolean current = isCurrent(query);
        RangeReader reader = new RangeReader(query, current, current ? revision : query.revision(), false, null);
        tree.visit(query.keys(), reader);
        return reader.bytesToRead();
    }

    private RangeResult rangePast(RangeQuery query) {
        long known = store.remainingCounts().of(query);
        boolean counts = known == RemainingCounts.UNKNOWN;
        RangeReader reader = new RangeReader(query, false, query.revision(), counts, store.values());
        tree.visit(query.keys(), reader);
        // A compaction may have truncated version chains during the read, so check that the revision is still
        // available.
        RevisionStatus after = status(query.revision());
        if (after != RevisionStatus.AVAILABLE) {
            return RangeResult.unavailable(after, revision);
        }
        RangeResult result = reader.result(revision, counts ? reader.count() : known);
        store.remainingCounts().remember(query, result);
        return result;
    }

    private RangeResult rangeCurrent(RangeQuery query) {
        boolean single = query.keys().isSingle();
        if (query.countOnly() && !single) {
            return RangeResult.counted(revision, tree.liveCount(query.keys()));
        }
        RangeReader reader = new RangeReader(query, true, revision, false, store.values());
        tree.visit(query.keys(), reader);
        boolean wholeRange = single || query.limit() <= 0;
        return reader.result(revision, wholeRange ? reader.count() : tree.liveCount(query.keys()));
    }

    /** Returns the number of keys that are not deleted. */
    public int liveCount() {
        return tree.liveCount();
    }

    /**
     * Returns a revision, at least {@code from}, before which no key of a range has changed since {@code from}. For a range
     * with few versions it is that of the next change, which saves a watcher the scan of all other keys' events.
     */
    long unchangedUntil(KeyRange keys, long from) {
        long[] until = {Math.max(from, revision + 1)};
        int[] steps = {MAX_SEARCH_STEPS};
        tree.visit(keys, newest -> {
            for (KeyVersion version = newest; version != null && steps[0]-- > 0
                    && version.modRevision() >= from; version = version.previous()) {
                until[0] = Math.min(until[0], version.modRevision());
            }
            return steps[0] > 0;
        });
        // A compaction may have truncated version chains during the search.
        return steps[0] > 0 && from > compactedRevision() ? until[0] : from;
    }

    boolean isOfAnotherStore(StoreView other) {
        return store != other.store;
    }

    EventLog.View events() {
        return events;
    }

    /** Visits the newest version of every key in key order, including tombstones. */
    void forEachNewest(Consumer<KeyVersion> consumer) {
        forEachNewest(new KeyRange(new byte[0], new byte[0]), newest -> {
            consumer.accept(newest);
            return true;
        });
    }

    /** Visits the newest version of each key in a range until the visitor returns false. */
    void forEachNewest(KeyRange range, KeyTree.Visitor visitor) {
        tree.visit(range, visitor);
    }

    /** Visits every retained version in key order, oldest first within a key. */
    void forEachVersion(Consumer<KeyVersion> consumer) {
        KeyVersion[] chain = new KeyVersion[16];
        KeyVersion[][] reused = {chain};
        tree.visit(new KeyRange(new byte[0], new byte[0]), newest -> {
            int length = 0;
            for (KeyVersion version = newest; version != null; version = version.previous()) {
                if (length == reused[0].length) {
                    reused[0] = Arrays.copyOf(reused[0], length * 2);
                }
                reused[0][length++] = version;
            }
            while (length > 0) {
                consumer.accept(reused[0][--length]);
            }
            return true;
        });
    }

    /** Checks the index and its consistency with the history, and throws on a violation. For tests. */
    public void checkInvariants() {
        checkInvariants(Long.MAX_VALUE);
    }

    /** Checks the invariants of a store that retains the history after {@code keptAfter} in spite of compaction. */
    public void checkInvariants(long keptAfter) {
        long begin = Math.min(compactedRevision(), keptAfter);
        tree.checkInvariants();
        long before = 0;
        for (long position = events.begin(); position < events.end(); position++) {
            KeyVersion event = events.get(position);
            if (event.modRevision() < before || event.modRevision() > revision
                    || event.modRevision() < begin) {
                throw new IllegalStateException("event " + event + " out of order, after revision " + before);
            }
            before = event.modRevision();
        }
        forEachVersion(version -> {
            KeyVersion previous = version.previous();
            if (version.modRevision() > revision
                    || previous != null && previous.modRevision() > version.modRevision()) {
                throw new IllegalStateException("version " + version + " of view " + revision + " follows " + previous);
            }
        });
    }
}
