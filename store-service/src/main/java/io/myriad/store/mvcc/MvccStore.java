package io.myriad.store.mvcc;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.store.failpoint.Failpoint;

/**
 * The in-memory MVCC store: {@link KeyTree} for the newest versions, {@link EventLog} for history, version chains for
 * old revisions.
 *
 * <p><b>Concurrency.</b> One thread makes all calls except {@link #view} and {@link #compactedRevision}. Readers use a
 * published {@link StoreView}. The only change they can observe is that compaction clears chain links; they detect it
 * by checking the compacted revision afterwards.
 *
 * <p><b>Compaction</b> sets the compacted revision, which is all that readers notice. Old versions are removed later,
 * in batches ({@link #removeCompacted}). The history tells which versions each revision wrote, so the batches visit
 * exactly the versions between the old and the new compacted revision: they unlink each one from its predecessor, and
 * remove keys whose newest version is a tombstone among them. A tombstone at the compacted revision itself stays until
 * the next compaction, because watchers may start there, and after a restart they are served from the checkpoint.
 * Nothing is removed while a snapshot is being written ({@link #pin}), before it was dispatched to watchers, or before
 * a checkpoint contains it ({@link #keepHistoryAfter}).
 */
public final class MvccStore implements RevisionStore {

    /** The revision of an empty store. */
    public static final long FIRST_REVISION = 1;

    private final KeyTree.Editor tree;
    private final EventLog events;
    private final Latest latest = new Latest();
    private final AtomicInteger pins = new AtomicInteger();
    private final CompactedVersions compacted = new CompactedVersions();
    private final RemainingCounts remainingCounts = new RemainingCounts();
    private long revision = FIRST_REVISION;
    private Footprint.Sum sum = new Footprint.Sum();
    private volatile Footprint footprint = sum.toFootprint();
    /** Whether compaction has removed a key that is still in the published view. */
    private boolean keyRemoved;
    private LongSupplier dispatchedRevision = () -> Long.MAX_VALUE;
    private Removals removals = (_, _, _) -> {};
    private ValueCache values;
    private volatile long compactedRevision;
    private boolean compactedAtBeginning;
    private volatile StoreView view;

    /** Creates a store that keeps all values in memory. */
    public MvccStore() {
        this(KeyTree.EMPTY, new EventLog(), ValueCache.UNBOUNDED_CACHE);
    }

    private MvccStore(KeyTree initial, EventLog events, ValueCache values) {
        this.events = events;
        this.values = values;
        tree = new KeyTree.Editor(initial);
        view = new StoreView(initial, events.view(), revision, this);
    }

    @Override
    public StoreView view() {
        return view;
    }

    long compactedRevision() {
        return compactedRevision;
    }

    /** Size of all versions, history included, as of the last published change. Thread-safe. */
    public Footprint footprint() {
        return footprint;
    }

    /** Number of versions that {@link #removeCompacted} has yet to check. Thread-safe. */
    public long versionsToRemove() {
        return compacted.size();
    }

    /** Whether {@link #removeCompacted} has yet to remove versions for a compaction at this revision. */
    public boolean hasVersionsToRemove(long compaction) {
        return nextCompacted(compaction) != null;
    }

    /** Size of the values evicted from memory. Thread-safe. */
    public long savedBytes() {
        return values.savedBytes();
    }

    /**
     * Allows values that are stored elsewhere to be evicted ({@link SnapshotSource#evict}). To be called before the
     * first write.
     */
    public void keepValuesIn(ValueSource source, ValueBudget budget, ValueCacheStats stats) {
        values = new ValueCache(source, budget, stats);
    }

    ValueCache values() {
        return values;
    }

    RemainingCounts remainingCounts() {
        return remainingCounts;
    }

    @Override
    public ReadView latest() {
        return latest;
    }

    @Override
    public void publish() {
        if (keyRemoved || view.revision() != revision || view.events().begin() != events.view().begin()) {
            view = new StoreView(tree.snapshot(), events.view(), revision, this);
            keyRemoved = false;
        }
        footprint = sum.toFootprint();
    }

    @Override
    public WriteView begin() {
        return new Transaction();
    }

    @Override
    public RevisionStatus compact(long target) {
        if (target > revision) {
            return RevisionStatus.FUTURE;
        }
        if (target == 0 && compactedRevision == 0 && !compactedAtBeginning) {
            // Compacting at revision 0 removes nothing, but etcd returns an error only the second time.
            compactedAtBeginning = true;
            return RevisionStatus.AVAILABLE;
        }
        if (target <= compactedRevision) {
            return RevisionStatus.COMPACTED;
        }
        EventLog.View history = events.view();
        Failpoint.COMPACT_BEFORE_COMMIT_SCHEDULED_COMPACT.hit();
        // Readers must see the new compacted revision before the first link is cleared.
        long before = compactedRevision;
        compactedRevision = target;
        Failpoint.COMPACT_AFTER_COMMIT_SCHEDULED_COMPACT.hit();
        // Starts at the previous compacted revision, whose tombstones that compaction kept.
        compacted.add(history, history.positionOf(before), history.positionOf(target + 1));
        long offered = dispatchedRevision.getAsLong();
        events.trimBefore(Math.min(target, offered < Long.MAX_VALUE ? offered + 1 : offered));
        return RevisionStatus.AVAILABLE;
    }

    /**
     * Events after the supplied revision stay in the history in spite of compaction. The supplier may be called at any
     * time.
     */
    public void keepHistoryAfter(LongSupplier supplier) {
        dispatchedRevision = supplier;
    }

    /** Receives the revision and sub-revision of each version that compaction removes. */
    @FunctionalInterface
    public interface Removals {
        void accept(long modRevision, int subRevision, int bytes);
    }

    /** Sets a listener for versions removed by compaction, called on the writer's thread. */
    public void onRemoval(Removals consumer) {
        removals = consumer;
    }

    @Override
    public boolean removeCompacted(int maxVersions) {
        long offered = pins.get() > 0 ? -1 : dispatchedRevision.getAsLong();
        KeyVersion version = nextCompacted(offered);
        if (version == null) {
            return false;
        }
        Failpoint.COMPACT_BEFORE_COMMIT_BATCH.hit();
        for (int left = maxVersions; left > 0 && version != null; left--) {
            compacted.remove();
            clearBehind(version);
            version = nextCompacted(offered);
        }
        publish();
        Failpoint.COMPACT_AFTER_COMMIT_BATCH.hit();
        return version != null;
    }

    private @Nullable KeyVersion nextCompacted(long offered) {
        KeyVersion next = compacted.peek();
        return next != null && next.modRevision() <= offered ? next : null;
    }

    private void clearBehind(KeyVersion version) {
        for (KeyVersion old = version.previous(); old != null; old = old.previous()) {
            gone(old);
        }
        version.cut();
        if (version.isTombstone() && version.modRevision() < compactedRevision) {
            byte[] key = version.key();
            if (tree.get(key) == version) {
                tree.remove(key);
                gone(version);
                keyRemoved = true;
            }
        }
    }

    private void gone(KeyVersion version) {
        sum.remove(version.size(), version.savedBytes());
        values.removed(version);
        removals.accept(version.modRevision(), version.subRevision(), version.size());
    }

    /**
     * Stops {@link #removeCompacted} until {@link #unpin}, so that a view can be read with all its history. For the
     * writer's thread.
     */
    public StoreView pin() {
        publish();
        pins.incrementAndGet();
        return view;
    }

    /** Releases a {@link #pin}. Thread-safe. */
    public void unpin() {
        pins.decrementAndGet();
    }

    /** Visits keys that are attached to a lease. */
    @FunctionalInterface
    public interface LeasedKeys {
        void accept(byte[] key, long lease);
    }

    /** Visits all keys with a lease. For the writer's thread. */
    public void forEachLeasedKey(LeasedKeys consumer) {
        tree.visit(new KeyRange(new byte[0], new byte[0]), newest -> {
            long lease = newest.isTombstone() ? 0 : newest.fields().lease();
            if (lease != 0) {
                consumer.accept(newest.key(), lease);
            }
            return true;
        });
    }

    /**
     * Builds a store from versions read from disk. A second thread links them into version chains, at most one batch
     * behind the reader.
     */
    public static final class Loader {
        private static final int BATCH_VERSIONS = 4_096;

        private final VersionChains chains = new VersionChains();
        private final EventLog events = new EventLog();
        /** Versions that were compacted but not yet removed when the checkpoint was written. */
        private final EventLog compacted = new EventLog();
        private final long revision;
        private final long compactedRevision;
        private final ValueCache values;
        private long bytesToLeaveOut;
        private final Footprint.Sum footprint = new Footprint.Sum();
        private List<KeyVersion> batch = new ArrayList<>(BATCH_VERSIONS);
        /** Reusable buffer for key-values that are loaded in evicted form. */
        private byte[] scratch = new byte[0];
        private CompletableFuture<Void> linked = CompletableFuture.completedFuture(null);

        /** Creates a loader for a store that keeps all values in memory. */
        public Loader(long revision, long compactedRevision) {
            this(revision, compactedRevision, ValueCache.UNBOUNDED_CACHE, 0);
        }

        /**
         * Creates a loader for a store that can evict values.
         *
         * @param revision the store's current revision
         * @param compactedRevision its compacted revision
         * @param source reads evicted values
         * @param storedBytes approximate total size of the versions to load; if it exceeds the budget, the oldest
         *         values are loaded in evicted form
         */
        public Loader(long revision, long compactedRevision, ValueSource source, ValueBudget budget,
                ValueCacheStats stats, long storedBytes) {
            this(revision, compactedRevision, new ValueCache(source, budget, stats),
                    storedBytes - budget.valueBytesBesideIndex(0));
        }

        private Loader(long revision, long compactedRevision, ValueCache values, long bytesToLeaveOut) {
            this.revision = revision;
            this.compactedRevision = compactedRevision;
            this.values = values;
            this.bytesToLeaveOut = bytesToLeaveOut;
        }

        /** Adds the next version. Versions must be added in revision order. */
        public void add(ByteBuffer keyValue, long modRevision, int subRevision, boolean tombstone) {
            int length = keyValue.remaining();
            if (scratch.length < length) {
                scratch = new byte[length];
            }
            keyValue.get(scratch, 0, length);
            byte[] reference = bytesToLeaveOut > 0 ? KeyVersion.reference(scratch, length) : null;
            if (reference == null) {
                add(KeyVersion.restored(Arrays.copyOf(scratch, length), modRevision, subRevision, tombstone));
            } else {
                bytesToLeaveOut -= length - reference.length;
                addReference(reference, modRevision, subRevision);
            }
        }

        /** Adds the next version in its evicted form ({@link KeyVersion#reference}). */
        public void addReference(byte[] reference, long modRevision, int subRevision) {
            add(KeyVersion.referred(reference, modRevision, subRevision, values));
        }

        private void add(KeyVersion version) {
            batch.add(version);
            if (batch.size() == BATCH_VERSIONS) {
                linkBatch();
            }
        }

        private void linkBatch() {
            List<KeyVersion> versions = batch;
            batch = new ArrayList<>(BATCH_VERSIONS);
            linked.join();
            linked = CompletableFuture.runAsync(() -> versions.forEach(this::link));
        }

        private void link(KeyVersion version) {
            footprint.add(version.size(), version.savedBytes());
            if (!version.isResident()) {
                values.loadedEvicted(version);
            }
            chains.add(version);
            if (version.modRevision() >= compactedRevision) {
                events.append(version);
            }
            if (version.modRevision() <= compactedRevision
                    && (version.previous() != null || version.isTombstone())) {
                compacted.append(version);
            }
        }

        public MvccStore build() {
            linkBatch();
            linked.join();
            MvccStore store = new MvccStore(KeyTree.ofSorted(chains.newest()), events, values);
            store.compacted.add(compacted.view(), 0, compacted.view().end());
            store.revision = revision;
            store.compactedRevision = compactedRevision;
            store.sum = footprint;
            store.publish();
            return store;
        }
    }

    /** The writer's view, which includes unpublished changes and those of the open transaction. */
    private class Latest implements ReadView {
        @Override
        public long revision() {
            return revision;
        }

        @Override
        public long compactedRevision() {
            return compactedRevision;
        }

        @Override
        public @Nullable KeyVersion get(byte[] key) {
            KeyVersion newest = tree.get(key);
            return newest == null || newest.isTombstone() ? null : newest;
        }

        @Override
        public RangeResult range(RangeQuery query) {
            RevisionStatus status = status(query.revision());
            if (status != RevisionStatus.AVAILABLE) {
                return RangeResult.unavailable(status, revision());
            }
            boolean current = query.revision() <= 0 || query.revision() == revision();
            RangeReader reader = new RangeReader(query, current, current ? revision() : query.revision(), !current,
                    null);
            tree.visit(query.keys(), reader);
            boolean counted = !current || query.keys().isSingle() || query.limit() <= 0;
            return reader.result(revision(), counted ? reader.count() : tree.liveCount(query.keys()));
        }
    }

    private final class Transaction extends Latest implements WriteView {
        private int changes;
        private boolean open = true;

        @Override
        public long revision() {
            return changes == 0 ? revision : revision + 1;
        }

        @Override
        public @Nullable KeyVersion put(byte[] key, Slice value, long lease) {
            KeyVersion before = tree.get(key);
            boolean exists = before != null && !before.isTombstone();
            long create = revision + 1;
            long number = 1;
            if (before != null && exists) {
                KeyVersion.Fields fields = before.fields();
                create = fields.createRevision();
                number = fields.version() + 1;
            }
            write(key, KeyVersion.value(key, create, revision + 1, changes, number, value, lease, before),
                    KeyVersion.savedBytes(value.length()));
            return exists ? before : null;
        }

        @Override
        public KeyVersion[] deleteRange(KeyRange range) {
            KeyVersion[][] deleted = {new KeyVersion[4]};
            int[] count = {0};
            tree.visit(range, newest -> {
                if (!newest.isTombstone()) {
                    if (count[0] == deleted[0].length - 1) {
                        deleted[0] = Arrays.copyOf(deleted[0], deleted[0].length * 2);
                    }
                    deleted[0][count[0]++] = newest;
                }
                return true;
            });
            for (int i = 0; i < count[0]; i++) {
                KeyVersion before = deleted[0][i];
                byte[] key = before.key();
                write(key, KeyVersion.tombstone(key, revision + 1, changes, before), 0);
            }
            return deleted[0];
        }

        private void write(byte[] key, KeyVersion version, int valueBytes) {
            if (!open) {
                throw new IllegalStateException("transaction is already committed");
            }
            tree.put(key, version);
            events.append(version);
            sum.add(version.size(), valueBytes);
            changes++;
        }

        @Override
        public void commit() {
            open = false;
            if (changes > 0) {
                revision++;
            }
        }
    }
}
