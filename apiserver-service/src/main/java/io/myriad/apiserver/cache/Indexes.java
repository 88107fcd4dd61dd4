package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.Requirement;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.Indexer;

/**
 * Indexes for label and field selectors. The field by which watches are indexed has an index from the start; other
 * fields and label keys get one after a few lists have scanned for them. Further lists wait for the index, because
 * their scans would compete with the writer thread for CPU.
 *
 * <p>Readers take no locks and still miss nothing. The writer adds an object to the sets of its new values before it
 * publishes the snapshot that has them, and removes it from the sets of its old values afterwards. A reader that reads
 * snapshot a, then the sets, then snapshot b finds in the sets every matching object that did not change between a and
 * b, and takes the others from the event history. The result can contain too many objects, so each one is checked in
 * the snapshot that is listed, which may be older than both. Selectors that require an absent value never use a set.
 */
final class Indexes {
    private static final int MAX_INDEXES = 16;
    /** The number of full scans for a field or label after which it is indexed. */
    private static final int SCANS_BEFORE_INDEX = 3;
    /** Scans below both of these numbers of objects and bytes neither use nor trigger an index. */
    private static final int SMALL_SCAN = 512;
    private static final int SMALL_SCAN_BYTES = 1 << 20;
    /** The number of objects indexed per task on the writer thread, which takes a few milliseconds. */
    private static final int BUILD_SLICE = 4_096;
    /** The maximum number of label values whose sets are merged for an {@code exists} requirement. */
    private static final int MAX_UNION = 1_024;
    /** The maximum number of history events that a reader merges into an index result; beyond that it scans. */
    private static final int MAX_CATCH_UP = 4_096;
    private static final int MAX_WANTED = 256;
    /** How long a list waits for an index before it scans. */
    private static final long BUILD_WAIT_MILLIS = 3_000;
    private static final long NOTHING_SETTLED = -1;

    /** Identifies an index by field name or label key. */
    private record Key(boolean label, String name) {}

    /** @param values the values of which an object must have one; null for any value */
    private record Term(Key key, @Nullable Collection<String> values) {}

    private record Condition(ValueIndex index, Collection<String> values, long cardinality) {}

    /** @param built completes when the index is ready or has been abandoned */
    private record Wanted(AtomicInteger scans, CompletableFuture<@Nullable Void> built) {}

    private final Indexer indexer;
    private final Executor writer;
    private final ConcurrentHashMap<Key, ValueIndex> ready = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Key, Wanted> wanted = new ConcurrentHashMap<>();
    private volatile OrdinalMap ordinals = new OrdinalMap();
    /** The sequence number up to which deleted objects have been removed from the index sets. */
    private volatile long settled = NOTHING_SETTLED;
    /** All indexes, including those being built. Writer thread only. */
    private final Map<Key, ValueIndex> all = new LinkedHashMap<>();
    private int generation;

    /**
     * @param indexer extracts labels and fields from objects
     * @param writer runs tasks on the writer thread
     */
    Indexes(Indexer indexer, Executor writer) {
        this.indexer = indexer;
        this.writer = writer;
    }

    /**
     * Returns the objects of a snapshot that match a filter, unordered, or null if the caller should scan instead.
     *
     * @param target the snapshot to list, at any revision in the history
     * @param scanSize the number of objects that a scan would examine
     */
    @Nullable
    Selected select(CacheCore core, CacheState target, SelectionFilter filter, int scanSize) {
        if (scanSize < SMALL_SCAN && scanSize * core.meanEncodedBytes() < SMALL_SCAN_BYTES) {
            return null;
        }
        List<Term> terms = terms(filter);
        if (terms.stream().noneMatch(this::isSelective)) {
            request(core, terms);
        }
        CacheState before = core.state();
        boolean current = settled >= target.sequence();
        RoaringBitmap set = candidates(terms, scanSize / 4);
        if (set == null) {
            return null;
        }
        List<CachedObject> selected = new ArrayList<>(set.getCardinality());
        OrdinalMap map = ordinals;
        for (IntIterator each = set.getIntIterator(); each.hasNext();) {
            CachedObject object = map.object(each.next());
            if (object != null) {
                // Use the indexed object unless it is newer than the target snapshot: a tree lookup is much slower.
                select(current && object.resourceVersion() <= target.revision() ? object : find(target, object), filter,
                        selected);
            }
        }
        CacheState after = core.state();
        if (before.epoch() != target.epoch() || after.epoch() != target.epoch()) {
            return null;
        }
        long from = Math.min(before.sequence(), target.sequence());
        long to = Math.max(after.sequence(), target.sequence());
        if (to - from > MAX_CATCH_UP) {
            return null;
        }
        for (long sequence = from + 1; sequence <= to; sequence++) {
            CacheEvent event = core.history().at(sequence);
            if (event == null) {
                return null;
            }
            select(find(target, event.object()), filter, selected);
        }
        return new Selected(selected, set.getCardinality());
    }

    /** Returns how many objects {@link #select} or a scan of {@code scanSize} objects would examine at most. */
    long estimate(SelectionFilter filter, int scanSize) {
        long fewest = scanSize;
        for (Term term : terms(filter)) {
            ValueIndex index = ready.get(term.key());
            Collection<String> values = term.values();
            if (index != null && values != null) {
                fewest = Math.min(fewest, index.cardinality(values));
            }
        }
        return fewest <= scanSize / 4 ? fewest : scanSize;
    }

    private static @Nullable CachedObject find(CacheState target, CachedObject name) {
        return target.tree().get(name.namespace(), name.name());
    }

    private static void select(@Nullable CachedObject object, SelectionFilter filter, List<CachedObject> selected) {
        if (object != null && filter.matches(object)) {
            selected.add(object);
        }
    }

    /** Returns the requirements of a filter that an index can evaluate. */
    private List<Term> terms(SelectionFilter filter) {
        List<Term> terms = new ArrayList<>();
        for (FieldSelector.Requirement requirement : filter.fields()) {
            if (requirement.equal() && !indexer.blocks(requirement.field())) {
                terms.add(new Term(new Key(false, requirement.field()), List.of(requirement.value())));
            }
        }
        String name = filter.name();
        if (name != null) {
            terms.add(new Term(new Key(false, Indexer.NAME), List.of(name)));
        }
        for (Requirement requirement : filter.labels()) {
            switch (requirement.operator()) {
                case EQUALS, IN -> terms.add(new Term(new Key(true, requirement.key()), requirement.values()));
                case EXISTS -> terms.add(new Term(new Key(true, requirement.key()), null));
                case NOT_EQUALS, NOT_IN, DOES_NOT_EXIST, GREATER_THAN, LESS_THAN -> {}
            }
        }
        return terms;
    }

    /** Returns a superset of the matching objects, or null if no index yields at most {@code limit} candidates. */
    private @Nullable RoaringBitmap candidates(List<Term> terms, int limit) {
        List<Condition> conditions = new ArrayList<>();
        for (Term term : terms) {
            ValueIndex index = ready.get(term.key());
            if (index != null) {
                condition(index, term.values(), conditions);
            }
        }
        conditions.sort(Comparator.comparingLong(Condition::cardinality));
        RoaringBitmap set = null;
        for (Condition condition : conditions) {
            RoaringBitmap next = condition.index().objects(condition.values());
            if (set == null) {
                set = next;
            } else {
                set.and(next);
            }
            if (set.getCardinality() <= SMALL_SCAN / 4) {
                break;
            }
        }
        return set != null && set.getCardinality() <= limit ? set : null;
    }

    private static void condition(ValueIndex index, @Nullable Collection<String> values, List<Condition> conditions) {
        if (values != null) {
            conditions.add(new Condition(index, values, index.cardinality(values)));
        } else if (index.distinctValues() <= MAX_UNION) {
            Collection<String> present = List.copyOf(index.values());
            conditions.add(new Condition(index, present, index.cardinality(present)));
        }
    }

    /** Whether a term has an index that leaves so few objects that indexes for the other terms would gain nothing. */
    private boolean isSelective(Term term) {
        ValueIndex index = ready.get(term.key());
        Collection<String> values = term.values();
        return index != null && values != null && index.cardinality(values) < SMALL_SCAN;
    }

    /** Requests the missing indexes. If no term has an index yet, waits for one that is being built. */
    private void request(CacheCore core, List<Term> terms) {
        boolean indexed = false;
        CompletableFuture<@Nullable Void> built = null;
        for (Term term : terms) {
            if (ready.containsKey(term.key())) {
                indexed = true;
                continue;
            }
            if (wanted.size() >= MAX_WANTED) {
                forgetWanted();
            }
            Wanted index = wanted.computeIfAbsent(term.key(),
                    first -> new Wanted(new AtomicInteger(), new CompletableFuture<>()));
            int scans = index.scans().incrementAndGet();
            if (scans == SCANS_BEFORE_INDEX) {
                writer.execute(() -> build(core, term.key(), BUILD_SLICE));
            } else if (scans > SCANS_BEFORE_INDEX) {
                built = index.built();
            }
        }
        if (!indexed && built != null) {
            built.completeOnTimeout(null, BUILD_WAIT_MILLIS, TimeUnit.MILLISECONDS).join();
        }
    }

    private void forgetWanted() {
        wanted.keySet().forEach(this::forgetWanted);
    }

    private void forgetWanted(Key key) {
        Wanted index = wanted.remove(key);
        if (index != null) {
            index.built().complete(null);
        }
    }

    /** Builds the index of a field eagerly and in one step, because 10,000 kubelets may list at once. Writer only. */
    void prepare(CacheCore core, String field) {
        build(core, new Key(false, field), Integer.MAX_VALUE);
    }

    /** Starts building the index of a field without delaying the watches for long. Writer only. */
    void prepareInSlices(CacheCore core, String field) {
        build(core, new Key(false, field), BUILD_SLICE);
    }

    /** Starts building an index, {@code slice} objects at a time. Writer only. */
    private void build(CacheCore core, Key key, int slice) {
        if (all.containsKey(key) || all.size() >= MAX_INDEXES || !core.state().ready()) {
            forgetWanted(key);
            return;
        }
        String name = key.name();
        ValueIndex index = new ValueIndex(
                key.label() ? object -> indexer.label(object, name) : object -> indexer.field(object, name));
        all.put(key, index);
        new Build(core, key, index, slice).run();
    }

    /** Indexes the next slice of the snapshot that was current when the build started. */
    private final class Build implements Runnable {
        private final CacheCore core;
        private final Key key;
        private final ValueIndex index;
        private final int slice;
        private final ObjectTree begun;
        private final Iterator<CachedObject> objects;
        private final int ofGeneration = generation;

        Build(CacheCore core, Key key, ValueIndex index, int slice) {
            this.core = core;
            this.key = key;
            this.index = index;
            this.slice = slice;
            this.begun = core.state().tree();
            this.objects = begun.list().iterator();
        }

        @Override
        public void run() {
            if (ofGeneration != generation) {
                return;
            }
            ObjectTree tree = core.state().tree();
            for (int i = 0; i < slice && objects.hasNext(); i++) {
                CachedObject object = objects.next();
                String value = index.value(object);
                // Objects changed since the build started were already indexed by their events.
                if (value != null && (tree == begun || tree.get(object.namespace(), object.name()) == object)) {
                    index.add(value, ordinals.assign(object));
                }
            }
            if (objects.hasNext()) {
                writer.execute(this);
            } else {
                index.finish();
                ready.put(key, index);
                forgetWanted(key);
            }
        }
    }

    /** Indexes the new values of a batch of events. Writer only. */
    void beforePublish(List<CacheEvent> events) {
        if (all.isEmpty()) {
            return;
        }
        for (CacheEvent event : events) {
            CachedObject after = event.after();
            if (after == null) {
                continue;
            }
            int ordinal = ordinals.assign(after);
            for (ValueIndex index : all.values()) {
                String value = index.value(after);
                if (value != null && (index.isBuilding() || !value.equals(index.value(event.before())))) {
                    index.add(value, ordinal);
                }
            }
        }
    }

    /** Removes the old values of a batch of events after its snapshot was published. Writer only. */
    void afterPublish(List<CacheEvent> events, CacheState published) {
        if (!all.isEmpty()) {
            removeOldValues(events, published.tree());
        }
        settled = published.sequence();
    }

    private void removeOldValues(List<CacheEvent> events, ObjectTree tree) {
        for (CacheEvent event : events) {
            CachedObject before = event.before();
            if (before == null) {
                continue;
            }
            CachedObject now = tree.get(before.namespace(), before.name());
            int ordinal = ordinals.find(before);
            for (ValueIndex index : all.values()) {
                String value = index.value(before);
                if (ordinal >= 0 && value != null && !value.equals(index.value(now))) {
                    index.remove(value, ordinal);
                }
            }
        }
        for (CacheEvent event : events) {
            CachedObject object = event.object();
            if (event.after() == null && tree.get(object.namespace(), object.name()) == null) {
                ordinals.release(object);
            }
        }
    }

    /** Drops all indexes when the cache is reinitialized. Writer only. */
    void clear() {
        generation++;
        settled = NOTHING_SETTLED;
        ready.clear();
        forgetWanted();
        all.clear();
        ordinals = new OrdinalMap();
    }

    /** Returns the number of indexes that are ready for use. */
    int count() {
        return ready.size();
    }
}
