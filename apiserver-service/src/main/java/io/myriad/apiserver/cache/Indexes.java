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
 * Indexes for label and field selectors. The field by whose values watches subscribe has an index from the start; others
 * are built after lists have scanned for a field or label key a few times. Further lists wait for that: their scans would
 * take the processors from the writer.
 *
 * <p>Readers take no locks and still miss nothing. The writer adds an object to the sets of its new values before it
 * publishes the snapshot that has them, and removes it from the sets of its old values afterwards. A reader that
 * reads snapshot a, then the sets, then snapshot b finds in the sets every matching object that did not change
 * between a and b, and takes the others from the event history. The result can contain too many objects, so each one
 * is checked in the snapshot that is listed, which may be older than both. Selectors that require an absent value
 * never use a set.
 */
final class Indexes {
    private static final int MAX_INDEXES = 16;
    /** Lists that scan for a field or label before it gets an index. */
    private static final int SCANS_BEFORE_INDEX = 3;
    /** Scanning fewer objects than this is no reason for an index. */
    private static final int SMALL_SCAN = 512;
    /** Objects read by the writer in one go while it builds an index, some milliseconds' worth. */
    private static final int BUILD_SLICE = 4_096;
    /** Values that are united for a condition that a label exists, at the most. */
    private static final int MAX_UNION = 1_024;
    /** Events that a reader makes up for; further behind, it scans. */
    private static final int MAX_CATCH_UP = 4_096;
    private static final int MAX_WANTED = 256;
    /** How long a list waits for an index before it scans. */
    private static final long BUILD_WAIT_MILLIS = 3_000;
    private static final long NOTHING_SETTLED = -1;

    /** A field or a label key. */
    private record Key(boolean label, String name) {}

    /** @param values of which objects need one; null for any */
    private record Term(Key key, @Nullable Collection<String> values) {}

    private record Condition(ValueIndex index, Collection<String> values, long cardinality) {}

    /** @param built completes when the index is ready, or will not be */
    private record Wanted(AtomicInteger scans, CompletableFuture<@Nullable Void> built) {}

    private final Indexer indexer;
    private final Executor writer;
    private final ConcurrentHashMap<Key, ValueIndex> ready = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Key, Wanted> wanted = new ConcurrentHashMap<>();
    private volatile OrdinalMap ordinals = new OrdinalMap();
    /** The last event of which the sets are free: they have no object that it deleted. */
    private volatile long settled = NOTHING_SETTLED;
    /** The writer's: all indexes, those being built included. */
    private final Map<Key, ValueIndex> all = new LinkedHashMap<>();
    private int generation;

    /**
     * @param indexer reads objects
     * @param writer runs tasks on the writer's thread
     */
    Indexes(Indexer indexer, Executor writer) {
        this.indexer = indexer;
        this.writer = writer;
    }

    /**
     * The objects of a state that a filter selects, unordered, or null when scanning is better.
     *
     * @param target the state to list, of any version in the history
     * @param scanSize how many objects a scan would look at
     */
    @Nullable
    List<CachedObject> select(CacheCore core, CacheState target, SelectionFilter filter, int scanSize) {
        if (scanSize < SMALL_SCAN) {
            return null;
        }
        List<Term> terms = terms(filter);
        request(core, terms);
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
                // The latest version is that of the target, unless it is newer. Looking it up takes many times as long.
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
        return selected;
    }

    private static @Nullable CachedObject find(CacheState target, CachedObject name) {
        return target.tree().get(name.namespace(), name.name());
    }

    private static void select(@Nullable CachedObject object, SelectionFilter filter, List<CachedObject> selected) {
        if (object != null && filter.matches(object)) {
            selected.add(object);
        }
    }

    /** What indexes can say about a filter. */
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

    /** A set that has every selected object, or null when there is none that is small enough. */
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

    /** Asks for the indexes that are missing. If there is none yet, waits for one that is being built. */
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

    /** Builds the whole index of a field before anybody asks for it: ten thousand nodes may come at once. Writer only. */
    void prepare(CacheCore core, String field) {
        build(core, new Key(false, field), Integer.MAX_VALUE);
    }

    /** Starts to build an index, with so many objects at a time; called on the writer. */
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

    /** Reads the next slice of the objects that were there when it began. */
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
                // What has changed since the start has come in by its event.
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

    /** Adds the batch's new values. Writer only. */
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

    /** Removes the old values of the batch that a state was published with. Writer only. */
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

    /** Drops all indexes: the cache is filled anew. Writer only. */
    void clear() {
        generation++;
        settled = NOTHING_SETTLED;
        ready.clear();
        forgetWanted();
        all.clear();
        ordinals = new OrdinalMap();
    }

    /** How many indexes can be used. */
    int count() {
        return ready.size();
    }
}
