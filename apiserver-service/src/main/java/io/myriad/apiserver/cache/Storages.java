package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.api.StatusException;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.JsonIndexer;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.StoredKind;

/**
 * The storage of all resources. Resources that share objects, in several versions or groups, share their storage. A
 * cache is initialized on first use or by {@link #warm}.
 *
 * <p>Resources can be moved to other stores with {@code --etcd-servers-overrides}. Each store has its own revisions
 * and its own {@link StoreWatcher}. Thread-safe.
 */
public final class Storages implements AutoCloseable {
    /** The field by which watches are indexed (upstream's trigger index): each kubelet watches the pods of one node. */
    private static final String WATCH_FIELD = "spec.nodeName";

    private static final Logger log = LoggerFactory.getLogger(Storages.class);

    private final Schema schema;
    private final StorageKeys keys;
    private final StoreWatcher mainWatcher;
    private final KeyValueStore mainStore;
    private final Map<String, StoreWatcher> overrides;
    private final Map<String, KeyValueStore> overrideStores;
    private final Function<GroupVersionKind, Map<String, List<String>>> selectableFields;
    private StoredKind.Converter converter = StoredKind.Converter.NONE;
    private final MeterRegistry metrics;
    private final CacheLimits limits;
    private final CacheMemory memory;
    /** Paused while the caches warm up, so that events do not expire before clients can resume their watches. */
    private final PausableClock historyClock = new PausableClock(System::nanoTime);
    private final Map<String, WatchCache> byPrefix = new ConcurrentHashMap<>();
    private final Map<WatchCache, UnreadableObjects> unreadable = new ConcurrentHashMap<>();

    /**
     * Creates the storage layer. The stores are not watched until {@link #start()}.
     *
     * @param schema the built-in types
     * @param keys the key layout
     * @param store the main store
     * @param overrides per-resource stores, by {@code resource} or {@code resource.group}; usually empty
     * @param selectableFields the selectable fields of a kind and their paths, without name and namespace
     * @param metrics the registry for cache metrics
     */
    public Storages(Schema schema, StorageKeys keys, KeyValueStore store, Map<String, KeyValueStore> overrides,
            Function<GroupVersionKind, Map<String, List<String>>> selectableFields, MeterRegistry metrics) {
        this(schema, keys, store, overrides, selectableFields, metrics, CacheLimits.ofHeap());
    }

    Storages(Schema schema, StorageKeys keys, KeyValueStore store, Map<String, KeyValueStore> overrides,
            Function<GroupVersionKind, Map<String, List<String>>> selectableFields, MeterRegistry metrics,
            CacheLimits limits) {
        this.schema = schema;
        this.keys = keys;
        this.mainStore = store;
        this.overrideStores = Map.copyOf(overrides);
        this.selectableFields = selectableFields;
        this.metrics = metrics;
        this.limits = limits;
        this.memory = new CacheMemory(limits.objectBytes(), limits.spareBytes(), limits.historyBytes(),
                limits.loadBytes());
        memory.register(metrics);
        this.mainWatcher = new StoreWatcher(store, keys.root(), memory);
        this.overrides = overrides.entrySet().stream().collect(
                Collectors.toUnmodifiableMap(Map.Entry::getKey,
                        override -> new StoreWatcher(override.getValue(), keys.root(), memory)));
    }

    /** Sets the reader of other versions and encodings. Call it before any resource is requested. */
    public Storages converting(StoredKind.Converter otherVersions) {
        converter = otherVersions;
        return this;
    }

    /** Starts watching the stores. Requests that need a cache wait until then. */
    public void start() {
        mainWatcher.start();
        overrides.values().forEach(StoreWatcher::start);
    }

    /**
     * Returns the storage of a built-in resource, the same for all resources with the same objects.
     *
     * @throws IllegalArgumentException for a resource whose objects are not stored, such as a review
     */
    public ObjectStorage builtin(Resource resource) {
        return cache(resource);
    }

    private WatchCache cache(Resource resource) {
        StoredKind kind = keys.builtin(resource);
        ObjectType type = schema.kind(kind.kind());
        return byPrefix.computeIfAbsent(kind.prefix(),
                first -> open(resource.name(), kind, type == null ? resource.type() : type));
    }

    /** Returns the storage version and encoding of a built-in resource. */
    public StoredKind storedKind(Resource resource) {
        return keys.builtin(resource);
    }

    /**
     * Returns the storage of a custom resource, the same for all its versions.
     *
     * @param resource any of its versions
     * @param storageVersion the version that is stored
     * @param indexer reads the stored version
     */
    public ObjectStorage custom(GroupVersionResource resource, boolean namespaced, GroupVersionKind storageVersion,
            Indexer indexer) {
        StoredKind kind = keys.custom(resource, namespaced, storageVersion);
        return byPrefix.computeIfAbsent(kind.prefix(), first -> open(resource, kind, indexer, null));
    }

    /** Drops the storage of a custom resource whose definition has been removed or changed; its watches end. */
    public void dropCustom(GroupVersionResource resource) {
        GroupVersionKind any = new GroupVersionKind(resource.group(), resource.version(), "");
        WatchCache dropped = byPrefix.remove(keys.custom(resource, false, any).prefix());
        if (dropped != null) {
            unreadable.remove(dropped);
            dropped.close();
        }
    }

    private WatchCache open(GroupVersionResource resource, StoredKind kind, ObjectType type) {
        Map<String, List<String>> fields = selectableFields.apply(kind.kind());
        Indexer indexer = switch (kind.encoding()) {
            case PROTOBUF -> new ProtobufIndexer(type, fields);
            case JSON -> new JsonIndexer(type, fields);
        };
        return open(resource, kind, indexer, fields.containsKey(WATCH_FIELD) ? WATCH_FIELD : null);
    }

    private WatchCache open(GroupVersionResource resource, StoredKind kind, Indexer indexer,
            @Nullable String watchField) {
        KeyValueStore store = overrideStores.getOrDefault(resource.groupResource(), mainStore);
        CacheMetrics measured = new CacheMetrics(metrics, resource.group(), resource.resource());
        WatchCache cache = new WatchCache(resource.groupResource(),
                new ResourceStore(store, kind, converter, indexer, measured),
                storeWatcher(resource.groupResource()), watchField,
                InitializationPolicy.of(resource.groupResource()), limits, historyClock);
        unreadable.put(cache, new UnreadableObjects(resource, cache.core()));
        return cache;
    }

    private StoreWatcher storeWatcher(String groupResource) {
        return overrides.getOrDefault(groupResource, mainWatcher);
    }

    /**
     * Initializes the caches of all built-in resources except events, and waits for those of the main store. Caches
     * that are not ready when this method returns continue in the background.
     *
     * @param timeout the length of each wait
     * @param keepWaiting whether to wait again; only consulted if the caches made progress during the last wait
     */
    public void warm(Duration timeout, BooleanSupplier keepWaiting) {
        warm(byPrefix.values().stream().filter(cache -> !cache.isDeferred()).toList(), timeout, keepWaiting);
    }

    /** Initializes the cache of one resource and waits for it up to the timeout. */
    public void warm(Resource resource, Duration timeout) {
        warm(List.of(cache(resource)), timeout, () -> false);
    }

    private void warm(List<WatchCache> caches, Duration timeout, BooleanSupplier keepWaiting) {
        caches.forEach(WatchCache::start);
        List<WatchCache> awaited = caches.stream().filter(cache -> cache.storeWatcher() == mainWatcher).toList();
        CompletableFuture<Void> filled = CompletableFuture
                .allOf(awaited.stream().map(WatchCache::start).toArray(CompletableFuture[]::new));
        long start = System.nanoTime();
        long before = 0;
        while (!completes(filled, timeout)) {
            long read = progress(awaited);
            if (read == before || !keepWaiting.getAsBoolean()) {
                log.warn("Not all watch caches are initialized after {} ms, serving without them", millisSince(start));
                return;
            }
            log.info("Still initializing watch caches, {} objects read", read);
            before = read;
        }
        log.info("Initialized {} watch caches in {} ms", awaited.size(), millisSince(start));
    }

    private boolean completes(CompletableFuture<Void> filled, Duration timeout) {
        historyClock.pause();
        try {
            filled.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while initializing watch caches", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            historyClock.resume();
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /**
     * Records a compaction, so that lists of older resource versions expire.
     *
     * @param groupResource a resource in the compacted store; empty for the main store
     */
    public void compacted(String groupResource, long revision) {
        storeWatcher(groupResource).compacted(revision);
    }

    /** Returns the causes by watch cache that fails to initialize, and by unreadable object. */
    public Map<String, String> failures() {
        Map<String, String> failures = new HashMap<>();
        byPrefix.values().forEach(cache -> cache.reportFailures(failures::put));
        unreadable.values().forEach(objects -> objects.report(failures::put));
        return failures;
    }

    /** Reloads the watch caches in which an unreadable object has become readable. To be called periodically. */
    public synchronized void retryUnreadable() {
        unreadable.forEach((cache, objects) -> {
            try {
                if (objects.anyBecameReadable()) {
                    cache.reload();
                }
            } catch (StatusException e) {
                log.debug("Failed to read unreadable objects again: {}", e.getMessage());
            }
        });
    }

    /** Whether the caches of the main store are {@linkplain ObjectStorage#isStale stale}. */
    public boolean isMainStale() {
        return mainWatcher.isStale();
    }

    /** Whether the caches of any store are {@linkplain ObjectStorage#isStale stale}. */
    public boolean isAnyStale() {
        return isMainStale() || overrides.values().stream().anyMatch(StoreWatcher::isStale);
    }

    /** Returns the number of objects that the watch caches have read from the stores to initialize themselves. */
    public long loadedObjects() {
        return progress(byPrefix.values());
    }

    private static long progress(Collection<WatchCache> caches) {
        return caches.stream().mapToLong(WatchCache::progress).sum();
    }

    /** Returns the state of all watch caches, those with the most objects first. */
    public List<CacheStatus> status() {
        return byPrefix.values().stream().map(WatchCache::status)
                .sorted(Comparator.comparingLong(CacheStatus::objects).reversed().thenComparing(CacheStatus::resource))
                .toList();
    }

    /** Ends all watches and stops; the stores stay open. */
    @Override
    public void close() {
        byPrefix.values().forEach(WatchCache::close);
        mainWatcher.close();
        overrides.values().forEach(StoreWatcher::close);
    }
}
