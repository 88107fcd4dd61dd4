package io.myriad.control.informer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.selector.LabelSelector;
import io.myriad.control.client.ApiObject;
import io.myriad.process.LogMarkers;

/**
 * A local cache of a collection, kept current by a watch. For each object it stores the value that the
 * {@link Extractor} returns.
 *
 * <p>Reads are weakly consistent: every value was once returned by the server, but two values may be from slightly
 * different times. Only lookups by labels and selectors take a lock. One thread at a time writes; handlers are called
 * after the cache is updated.
 *
 * <p>A controller that must observe its own writes keeps a {@link Write} for the resourceVersion that the server
 * returned.
 */
public final class Informer<T> {
    private static final Logger log = LoggerFactory.getLogger(Informer.class);

    private record Awaited(long version, CompletableFuture<Void> seen) {}

    /**
     * A completed write to the collection.
     *
     * @param version the resourceVersion in the response
     * @param lists the number of lists that the informer had requested by then
     */
    public record Write(long version, int lists) {
        /** Returns the later of two writes, whose visibility implies that of the other. */
        public Write later(Write other) {
            return other.lists > lists || other.lists == lists && other.version > version ? other : this;
        }
    }

    private final InformerSpec<T> spec;
    private final FailureListener failures;
    private final Map<ObjectKey, T> store = new ConcurrentHashMap<>();
    private final Map<Index<T>, Map<String, Map<ObjectKey, T>>> indexes = new HashMap<>();
    private final SelectorLookups<T> lookups;
    private final List<InformerHandler<T>> handlers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> synced = new CompletableFuture<>();
    private volatile CompletableFuture<Void> readable = CompletableFuture.completedFuture(null);
    private final ReentrantLock writer = new ReentrantLock();
    private final LongAdder events = new LongAdder();
    private final LongAdder faults = new LongAdder();
    private final LongAdder examined = new LongAdder();
    private @Nullable Set<ObjectKey> unlisted;
    private volatile long seenVersion;
    /** The version of the last event in the cache. It is ahead of {@link #seenVersion} while the handlers run. */
    private volatile long cachedVersion;
    private final AtomicInteger requestedLists = new AtomicInteger();
    /** The value of {@link #requestedLists} for the last list that was completed. */
    private volatile int completedList;
    private final List<Awaited> awaited = new CopyOnWriteArrayList<>();
    /** Completes when the server first fails to read an object. */
    final CompletableFuture<Void> foundUnreadable = new CompletableFuture<>();
    final Reflector.Sink sink = new StoreSink();

    Informer(InformerSpec<T> spec, FailureListener failures) {
        this.spec = spec;
        this.failures = failures;
        this.lookups = new SelectorLookups<>(spec.indexes());
        for (InformerIndex<T> index : spec.indexes()) {
            if (index instanceof Index<T> byKeys) {
                indexes.put(byKeys, new ConcurrentHashMap<>());
            }
        }
    }

    public GroupVersionResource resource() {
        return spec.resource();
    }

    /** Returns a future that completes when the initial list is in the cache and has been delivered to the handlers. */
    public CompletableFuture<Void> synced() {
        return synced;
    }

    /** Returns a future that is incomplete while the cache stands still, because the server cannot read an object. */
    public CompletableFuture<Void> readable() {
        return readable;
    }

    /** Returns the cached value, or null. */
    public @Nullable T get(String namespace, String name) {
        return store.get(new ObjectKey(namespace, name));
    }

    /** Returns the cached value, or null. */
    public @Nullable T get(ObjectKey key) {
        return store.get(key);
    }

    /** Returns a live view of all values. */
    public Collection<T> values() {
        examined.add(store.size());
        return Collections.unmodifiableCollection(store.values());
    }

    /** Returns a live view of all keys. */
    public Set<ObjectKey> keys() {
        examined.add(store.size());
        return Collections.unmodifiableSet(store.keySet());
    }

    public int size() {
        return store.size();
    }

    /** Returns a snapshot of the values under an index key. */
    public List<T> byIndex(Index<T> index, String value) {
        Map<ObjectKey, T> found = buckets(index).get(value);
        if (found == null) {
            return List.of();
        }
        examined.add(found.size());
        return new ArrayList<>(found.values());
    }

    /** Returns a snapshot of the values in a namespace whose labels the selector matches. */
    public List<T> selectedBy(InformerIndex.ByLabels<T> index, String namespace, LabelSelector selector) {
        return current(lookups.selectedBy(index, namespace, selector), value -> {
            Map<String, String> labels = index.labels().apply(value);
            return labels != null && selector.matches(labels);
        });
    }

    /** Returns a snapshot of the values in a namespace whose selector matches the labels. */
    public List<T> selecting(InformerIndex.BySelector<T> index, String namespace, Map<String, String> labels) {
        return current(lookups.selecting(index, namespace, labels),
                value -> index.selector().apply(value).matches(labels));
    }

    /** Returns the values of the keys that still match, since an object may have changed after the lookup. */
    private List<T> current(List<ObjectKey> keys, Predicate<T> matches) {
        examined.add(keys.size());
        List<T> values = new ArrayList<>(keys.size());
        for (ObjectKey key : keys) {
            T value = store.get(key);
            if (value != null && matches.test(value)) {
                values.add(value);
            }
        }
        return values;
    }

    /**
     * Returns the number of objects that lookups have tested or returned, apart from those by key. A view of all values
     * or keys counts as a scan.
     */
    public long examined() {
        return examined.sum() + lookups.examined();
    }

    /** Returns the number of values under an index key. */
    public int countByIndex(Index<T> index, String value) {
        Map<ObjectKey, T> found = buckets(index).get(value);
        return found == null ? 0 : found.size();
    }

    /** Returns a live view of an index's keys. */
    public Set<String> indexKeys(Index<T> index) {
        return Collections.unmodifiableSet(buckets(index).keySet());
    }

    /** Whether the cache reflects all changes to the collection up to this resourceVersion. */
    public boolean hasSeen(long resourceVersion) {
        return seenVersion >= resourceVersion;
    }

    /** Returns a marker for a write that just completed with this resourceVersion. */
    public Write write(long resourceVersion) {
        return new Write(resourceVersion, requestedLists.get());
    }

    /**
     * Returns a marker for a write with an unknown resourceVersion, such as a deletion. Only a later list is certain to
     * reflect it.
     */
    public Write writeWithoutVersion() {
        return write(Long.MAX_VALUE);
    }

    /**
     * Whether the cache reflects the write, or a list that was requested after it. The version alone may never be
     * reached if the store was restored from a snapshot.
     */
    public boolean hasSeen(Write write) {
        return hasSeen(write.version) || completedList > write.lists;
    }

    /**
     * Like {@link #hasSeen(Write)}, but true before the handlers are told of the write. A worker that a handler wakes
     * must not find the cache stale, since no further event may follow.
     */
    public boolean hasCached(Write write) {
        return cachedVersion >= write.version || hasSeen(write);
    }

    /** Returns a future that completes when the cache reflects all changes up to this resourceVersion. */
    CompletableFuture<Void> seen(long resourceVersion) {
        Awaited one = new Awaited(resourceVersion, new CompletableFuture<>());
        awaited.add(one);
        one.seen.whenComplete((done, error) -> awaited.remove(one));
        completeAwaited(); // the version may already have been observed
        return one.seen;
    }

    private void completeAwaited() {
        for (Awaited one : awaited) {
            if (hasSeen(one.version)) {
                one.seen.complete(null);
            }
        }
    }

    /** Returns the last observed resourceVersion, or 0 before the first list. */
    public long resourceVersion() {
        return seenVersion;
    }

    /** Returns the number of received events, including list items. */
    public long events() {
        return events.sum();
    }

    /** Reports that an object could not be processed. The caller is responsible for logging. */
    public void reportFailure(ObjectKey key, Throwable failure) {
        failures.failed(spec.resource(), key, failure);
    }

    /**
     * Returns the number of exceptions and errors from extractors, indexes and handlers. Each is a bug, and is logged
     * and reported.
     */
    public long faults() {
        return faults.sum();
    }

    /** Adds a handler. It first receives all cached values as initial adds, on this thread, and then all changes. */
    public Informer<T> addHandler(InformerHandler<T> handler) {
        writer.lock();
        try {
            store.forEach((key, value) -> guarded(key, () -> handler.added(key, value, true)));
            handlers.add(handler);
        } finally {
            writer.unlock();
        }
        return this;
    }

    private Map<String, Map<ObjectKey, T>> buckets(Index<T> index) {
        Map<String, Map<ObjectKey, T>> buckets = indexes.get(index);
        if (buckets == null) {
            throw new IllegalArgumentException(spec.resource() + " has no index " + index.name());
        }
        return buckets;
    }

    // ---- writing, one thread at a time

    /** @param version that of the watch event; 0 for an item of a list, which is not in the order of versions */
    private void put(ObjectKey key, T now, boolean initial, long version) {
        T before = store.get(key);
        if (now.equals(before)) {
            return;
        }
        store.put(key, now);
        reindex(key, before, now);
        cachedVersion = Math.max(cachedVersion, version);
        for (InformerHandler<T> handler : handlers) {
            try {
                if (before == null) {
                    handler.added(key, now, initial);
                } else {
                    handler.updated(key, before, now);
                }
            } catch (RuntimeException | Error e) {
                fault("Informer handler failed for", key, e);
            }
        }
    }

    private void remove(ObjectKey key) {
        T last = store.remove(key);
        if (last != null) {
            reindex(key, last, null);
            handlers.forEach(handler -> guarded(key, () -> handler.deleted(key, last)));
        }
    }

    private void reindex(ObjectKey key, @Nullable T before, @Nullable T now) {
        indexes.forEach((index, buckets) -> reindex(index, buckets, key, before, now));
        try {
            lookups.update(key, before, now);
        } catch (RuntimeException | Error e) {
            fault("Cannot index", key, e);
        }
    }

    private void reindex(Index<T> index, Map<String, Map<ObjectKey, T>> buckets, ObjectKey key, @Nullable T before,
            @Nullable T now) {
        Collection<String> oldValues = before == null ? List.of() : values(index, key, before);
        Collection<String> newValues = now == null ? List.of() : values(index, key, now);
        for (String value : oldValues) {
            Map<ObjectKey, T> bucket = buckets.get(value);
            if (bucket != null && !newValues.contains(value)) {
                bucket.remove(key);
                if (bucket.isEmpty()) {
                    buckets.remove(value);
                }
            }
        }
        if (now != null) {
            for (String value : newValues) {
                buckets.computeIfAbsent(value, any -> new ConcurrentHashMap<>(4)).put(key, now);
            }
        }
    }

    private void guarded(ObjectKey key, Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error e) {
            fault("Informer handler failed for", key, e);
        }
    }

    private Collection<String> values(Index<T> index, ObjectKey key, T value) {
        try {
            return index.values().apply(key, value);
        } catch (RuntimeException | Error e) {
            fault("Cannot index", key, e);
            return List.of();
        }
    }

    private void fault(String problem, ObjectKey key, Throwable failure) {
        faults.increment();
        log.error(LogMarkers.MAY_FLOOD, "{} {} {}", problem, spec.resource(), key, failure);
        reportFailure(key, failure);
    }

    /** Applies the reflector's lists and events to the cache. */
    private final class StoreSink implements Reflector.Sink {
        @Override
        public void listRequested() {
            requestedLists.incrementAndGet();
        }

        @Override
        public void unreadable() {
            if (readable.isDone()) {
                readable = new CompletableFuture<>();
            }
            foundUnreadable.complete(null);
        }

        @Override
        public void listBegan() {
            writer.lock();
            try {
                unlisted = new HashSet<>(store.keySet());
            } finally {
                writer.unlock();
            }
        }

        @Override
        public void listed(ObjectKey key, ApiObject object) {
            apply(key, object, !synced.isDone(), 0);
        }

        @Override
        public void listEnded(String resourceVersion) {
            writer.lock();
            try {
                Set<ObjectKey> gone = unlisted;
                unlisted = null;
                if (gone != null) {
                    gone.forEach(Informer.this::remove);
                }
                // Set unconditionally: a list is older than the last observed version only after a restore of the
                // store.
                seenVersion = number(resourceVersion);
                cachedVersion = 0;
                completedList = requestedLists.get();
                completeAwaited();
            } finally {
                writer.unlock();
            }
            readable.complete(null);
            synced.complete(null);
        }

        @Override
        public void changed(ObjectKey key, ApiObject object) {
            apply(key, object, false, number(object.resourceVersion()));
            progressed(object.resourceVersion());
        }

        @Override
        public void deleted(ObjectKey key, ApiObject object) {
            events.increment();
            writer.lock();
            try {
                remove(key);
                progressed(object.resourceVersion());
            } finally {
                writer.unlock();
            }
        }

        @Override
        public void progressed(String resourceVersion) {
            seenVersion = Math.max(seenVersion, number(resourceVersion));
            completeAwaited();
        }

        private void apply(ObjectKey key, ApiObject object, boolean initial, long version) {
            events.increment();
            T value = null;
            boolean decoded = true;
            try {
                value = spec.extractor().extract(object);
            } catch (RuntimeException | Error e) {
                fault("Cannot decode", key, e);
                decoded = false; // The object exists, so it keeps its last value and is not reported as deleted.
            }
            writer.lock();
            try {
                if (unlisted != null) {
                    unlisted.remove(key);
                }
                if (value != null) {
                    put(key, value, initial, version);
                } else if (decoded) {
                    remove(key);
                }
            } finally {
                writer.unlock();
            }
        }
    }

    private static long number(String resourceVersion) {
        try {
            return Long.parseLong(resourceVersion);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
