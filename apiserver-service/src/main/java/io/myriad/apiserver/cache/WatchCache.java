package io.myriad.apiserver.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.wait.Backoff;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ContinueToken;
import io.myriad.apiserver.storage.KeyValueStore;
import io.myriad.apiserver.storage.KeyValueStore.CompactedException;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.WatchCursor;

/**
 * The watch cache of one resource: reads are served from memory, writes go to the store.
 *
 * <p>A linearizable read asks the store for its current revision, waits until {@link StoreWatcher} has delivered all
 * events up to it, and reads the latest snapshot. A read therefore sees every write that completed before it began. The
 * cache is initialized on first use. Until then, and while it is being reinitialized, requests wait for a limited time;
 * single objects and first pages are read from the store, other requests are answered with 429.
 */
final class WatchCache implements ObjectStorage, StoreWatcher.Target, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(WatchCache.class);
    private static final Backoff RELOAD_BACKOFF = new Backoff(50, 5_000);
    private static final int RETRY_AFTER_SECONDS = 1;
    /** The maximum number of attempts of a read that is interrupted by a reinitialization or a compaction. */
    private static final int MAX_READ_ATTEMPTS = 4;
    /**
     * The current version of a Lease is read from the store. A renewal needs it whenever the cached one is stale, and
     * would otherwise wait for the events of all other resources.
     */
    private static final String LEASES = "leases.coordination.k8s.io";

    /**
     * A snapshot with the resource version to report for it.
     *
     * @param revision at least the snapshot's revision; this resource did not change between the two
     */
    record View(CacheState state, long revision) {}

    private final String groupResource;
    private final ResourceStore store;
    private final StoreWatcher storeWatcher;
    private final CacheCore core;
    private final CacheLimits limits;
    private final CacheMetrics metrics;
    private final ListReader lists;
    private final CacheLoader loader;
    private final EventEviction eviction;
    private final InitializationPolicy policy;
    private final AtomicBoolean deferred = new AtomicBoolean();
    /** The growth by writes while initialization was deferred. */
    private final AtomicLong uncountedBytes = new AtomicLong();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile CompletableFuture<Void> initialized = new CompletableFuture<>();
    private volatile @Nullable StatusException lastFailure;
    /** Whether a write has already timed out waiting for the cache to initialize. */
    private volatile boolean slowToInitialize;
    private volatile boolean closed;

    /**
     * Creates an empty cache, which is initialized by {@link #start} or on first use.
     *
     * @param groupResource the name used in errors, such as {@code deployments.apps}
     * @param watchField the selectable field by which watches are indexed, or null
     * @param policy when the cache is initialized and how much history it loads
     */
    WatchCache(String groupResource, ResourceStore store, StoreWatcher storeWatcher, @Nullable String watchField,
            InitializationPolicy policy,
            CacheLimits limits, LongSupplier nanoTime) {
        this.groupResource = groupResource;
        this.policy = policy;
        this.store = store;
        this.storeWatcher = storeWatcher;
        this.limits = limits;
        this.metrics = store.metrics();
        this.core = new CacheCore(store, watchField, limits, storeWatcher, nanoTime);
        this.lists = new ListReader(groupResource, store, core);
        this.loader = new CacheLoader(store);
        this.eviction = new EventEviction(core, storeWatcher.memory());
        if (groupResource.equals("events")) {
            storeWatcher.memory().expiring(eviction);
        }
        metrics.gauge("apiserver_watch_cache_capacity", this, cache -> cache.core.history().capacity());
        metrics.gauge("apiserver_watch_cache_resource_version", this, cache -> cache.core.state().revision());
        metrics.gauge("apiserver_watch_cache_topics", this, cache -> cache.core.topics().size());
        metrics.gauge("apiserver_resource_objects", this, cache -> cache.core.state().tree().size());
        metrics.gauge("apiserver_resource_size_estimate_bytes", this,
                cache -> cache.core.encodedBytes());
    }

    CacheStatus status() {
        CacheState state = core.state();
        return new CacheStatus(groupResource, state.ready(), state.tree().size(), state.revision(),
                core.history().size(),
                core.history().retainedBytes(), core.indexes().count());
    }

    /** Reports a failing initialization with its cause. */
    void reportFailures(BiConsumer<String, String> report) {
        StatusException failure = lastFailure;
        if (failure != null) {
            report.accept("watch cache of " + groupResource, failure.status().message());
        }
    }

    @Override
    public CacheCore core() {
        return core;
    }

    /** Starts initializing the cache in the background. The future completes when the cache is ready. */
    CompletableFuture<Void> start() {
        if (!closed && started.compareAndSet(false, true)) {
            storeWatcher.add(this);
            Thread.ofVirtual().name("fill-" + groupResource).start(this::initialize);
        }
        return initialized;
    }

    /** Returns a counter that increases while initialization makes progress. */
    int progress() {
        return loader.progress();
    }

    /** Whether initialization is deferred unless a list or watch needs the cache. */
    boolean isDeferred() {
        return policy.deferral().isPositive();
    }

    /** Triggers initialization, immediately or deferred, on behalf of a request for a single object. */
    private void startForSingleObject() {
        if (!isDeferred()) {
            start();
        } else if (deferred.compareAndSet(false, true)) {
            CompletableFuture
                    .delayedExecutor(policy.deferral().toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(this::start);
        }
    }

    StoreWatcher storeWatcher() {
        return storeWatcher;
    }

    @Override
    public void eventsLost() {
        if (initialized.isDone()) {
            initialized = new CompletableFuture<>();
            Thread.ofVirtual().name("fill-" + groupResource).start(this::initialize);
        }
        // This comes last, since it makes the watches' clients relist, and their lists must wait for the new future.
        core.invalidate();
    }

    /** Reads all objects from the store again. */
    void reload() {
        storeWatcher.writer().execute(this::eventsLost);
    }

    private void initialize() {
        long waitMillis = RELOAD_BACKOFF.initialMillis();
        long start = System.nanoTime();
        while (!closed) {
            try {
                storeWatcher.live().get();
                if (tryInitialize()) {
                    lastFailure = null;
                    metrics.initializations.increment();
                    metrics.initialization.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
                    return;
                }
            } catch (StatusException e) {
                lastFailure = e;
                metrics.initializationErrors.increment();
                log.warn("Failed to initialize the watch cache for {}, retrying in {} ms: {}", groupResource,
                        waitMillis,
                        e.getMessage());
            } catch (CompactedException e) {
                log.warn("The store was compacted while the watch cache for {} was initializing, retrying",
                        groupResource);
            } catch (InterruptedException | ExecutionException e) {
                return;
            } catch (RuntimeException | Error e) {
                metrics.initializationErrors.increment();
                log.error("Failed to initialize the watch cache for {}, retrying in {} ms", groupResource, waitMillis,
                        e);
            }
            try {
                Thread.sleep(waitMillis);
            } catch (InterruptedException e) {
                return;
            }
            waitMillis = RELOAD_BACKOFF.nextMillis(waitMillis);
        }
    }

    private boolean tryInitialize() throws CompactedException, InterruptedException, ExecutionException {
        boolean live = onWriter(() -> {
            // The store watch may have lost events since it was live. No events are buffered until it is live again.
            if (!storeWatcher.live().isDone()) {
                return false;
            }
            core.startLoading();
            return true;
        });
        if (!live) {
            return false;
        }
        // Load past events only on the first initialization: after lost events the store's history may have diverged.
        CacheLoader.Loaded loaded = core.state().epoch() == 0
                ? loader.loadWithPast(Math.min(policy.pastRevisions(), limits.historyMax()), storeWatcher.memory())
                : loader.load(core.state().tree());
        boolean loading = onWriter(() -> core.install(loaded));
        for (int next = 0; loading && next < loaded.changes().size(); next += CacheCore.REPLAY_SLICE) {
            int from = next;
            loading = onWriter(() -> core.replayPast(loaded, from));
        }
        return loading && onWriter(() -> {
            boolean installed = core.finishLoading(loaded, storeWatcher.head());
            if (installed) {
                policy.indexedFields().forEach(field -> core.indexes().prepareInSlices(core, field));
                slowToInitialize = false;
                initialized.complete(null);
            }
            return installed;
        });
    }

    private boolean onWriter(Supplier<Boolean> task) throws InterruptedException, ExecutionException {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        storeWatcher.writer().execute(() -> {
            try {
                done.complete(task.get());
            } catch (RuntimeException | Error e) {
                done.completeExceptionally(e);
            }
        });
        return done.get();
    }

    /** Whether the cache is initialized and receiving store events. */
    boolean isReady() {
        return core.state().ready();
    }

    /** Waits until the cache is initialized; throws 429 or 503 on timeout. */
    private void awaitInitialized() {
        if (!storeWatcher.live().isDone()) {
            storeWatcher.currentRevision(); // fails fast if the store is known to be unavailable
        }
        try {
            start().get(limits.initializationMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            StatusException failure = lastFailure;
            throw failure != null ? failure : StorageStatus.notReady(groupResource, RETRY_AFTER_SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StorageStatus.unavailable("interrupted");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the latest snapshot without contacting the store. */
    View any() {
        for (int attempt = 0; attempt < MAX_READ_ATTEMPTS; attempt++) {
            long head = storeWatcher.head();
            CacheState state = core.state();
            if (state.ready()) {
                return new View(state, Math.max(head, state.revision()));
            }
            awaitInitialized();
        }
        throw StorageStatus.notReady(groupResource, RETRY_AFTER_SECONDS);
    }

    /** Returns a snapshot at least as new as {@code revision}; throws 504 if the cache does not reach it in time. */
    View atLeast(long revision) {
        View view = any();
        if (view.revision() >= revision) {
            return view;
        }
        long start = System.nanoTime();
        boolean reached = storeWatcher.await(revision, limits.freshMillis());
        metrics.readWait.record(System.nanoTime() - start, TimeUnit.NANOSECONDS);
        view = any();
        if (!reached && view.revision() < revision) {
            throw StorageStatus.tooLarge(revision, view.revision());
        }
        return view;
    }

    /** Returns a snapshot that includes every write completed before this call (a consistent read). */
    View consistent() {
        if (!core.state().ready()) {
            awaitInitialized();
        }
        boolean success = false;
        try {
            View view = atLeast(currentResourceVersion());
            success = true;
            return view;
        } finally {
            metrics.consistentRead(success);
        }
    }

    private View forVersion(String resourceVersion) {
        return resourceVersion.isEmpty() ? consistent() : atLeast(StorageStatus.parseResourceVersion(resourceVersion));
    }

    @Override
    public @Nullable CachedObject get(String namespace, String name, String resourceVersion) {
        CachedObject object = find(namespace, name, resourceVersion);
        if (object instanceof CachedObject.Unreadable unreadable) {
            throw StorageStatus.unreadable(unreadable);
        }
        return object;
    }

    private @Nullable CachedObject find(String namespace, String name, String resourceVersion) {
        long requested = StorageStatus.parseResourceVersion(resourceVersion);
        if (!core.state().ready()) {
            startForSingleObject();
            if (requested == 0) {
                return store.get(namespace, name);
            }
        }
        if (resourceVersion.isEmpty() && groupResource.equals(LEASES)) {
            return store.get(namespace, name);
        }
        try {
            CachedObject cached = forVersion(resourceVersion).state().tree().get(namespace, name);
            // Its encryption key may have been added since it was cached.
            return cached instanceof CachedObject.Unreadable ? store.get(namespace, name) : cached;
        } catch (StatusException e) {
            // Upstream reads the current version from the store, so a cache that lags fails neither gets nor updates.
            if (resourceVersion.isEmpty() && StorageStatus.isTooLarge(e)) {
                return store.get(namespace, name);
            }
            throw e;
        }
    }

    @Override
    public ListResult list(ListQuery query) {
        long requested = StorageStatus.parseResourceVersion(query.resourceVersion());
        SelectionFilter filter = new SelectionFilter(query.selection(), store.indexer());
        String prefix = query.selection().namespace().isEmpty() ? "" : query.selection().namespace() + "/";
        if (!query.continueToken().isEmpty()) {
            ContinueToken token = ContinueToken.decode(query.continueToken());
            if (token.resourceVersion() < 0) {
                return lists.page(consistent(), filter, prefix, token.start(), query.limit());
            }
            return exact(filter, prefix, token.start(), query.limit(), token.resourceVersion());
        }
        boolean legacyExact = query.match() == VersionMatch.UNSET && query.limit() > 0 && requested > 0
                && !filter.isSingle(core.kind());
        if (query.match() == VersionMatch.EXACT || legacyExact) {
            return exact(filter, prefix, "", query.limit(), requested);
        }
        boolean any = !query.resourceVersion().isEmpty() && requested == 0;
        if (!core.state().ready() && query.limit() > 0 && requested == 0 && filter.isWholeNamespace()) {
            start();
            return currentFromStore(filter, prefix, query.limit());
        }
        return lists.page(forVersion(query.resourceVersion()), filter, prefix, "", any ? 0 : query.limit());
    }

    /**
     * Lists at an exact resource version: from the event history if it covers that version, otherwise from the store.
     */
    private ListResult exact(SelectionFilter filter, String prefix, String start, long limit, long revision) {
        View latest = atLeast(revision);
        if (revision < storeWatcher.compactedRevision()) {
            throw tooOld(revision, start);
        }
        if (revision >= latest.state().revision()) {
            return lists.page(new View(latest.state(), revision), filter, prefix, start, limit);
        }
        CacheState past = core.stateAt(revision, latest.state(), !start.isEmpty());
        return past != null
                ? lists.page(new View(past, revision), filter, prefix, start, limit)
                : fromStore(filter, prefix, start, limit, revision);
    }

    private ListResult fromStore(SelectionFilter filter, String prefix, String start, long limit, long revision) {
        try {
            return lists.fromStore(filter, prefix, start, limit, revision);
        } catch (CompactedException e) {
            throw tooOld(revision, start);
        }
    }

    /** Lists from the store. A large page takes several range requests, and restarts if their revision is compacted. */
    private ListResult currentFromStore(SelectionFilter filter, String prefix, long limit) {
        for (int attempt = 0; attempt < MAX_READ_ATTEMPTS; attempt++) {
            try {
                return lists.fromStore(filter, prefix, "", limit, 0);
            } catch (CompactedException e) {
                log.debug("{}: the revision of a list was compacted while it was read", groupResource);
            }
        }
        throw StorageStatus.notReady(groupResource, RETRY_AFTER_SECONDS);
    }

    private static StatusException tooOld(long revision, String start) {
        return start.isEmpty() ? StorageStatus.tooOldToList(revision) : StorageStatus.tooOldToContinue(start);
    }

    @Override
    public WatchCursor watch(WatchQuery query, Runnable onReady) {
        long requested = StorageStatus.parseResourceVersion(query.resourceVersion());
        boolean fromState = query.startsWithState();
        SelectionFilter filter = new SelectionFilter(query.selection(), store.indexer());
        any();
        CacheCursor cursor = new CacheCursor(core, filter, query.bookmarks(), onReady);
        cursor.subscribe();
        try {
            if (fromState || requested == 0) {
                startFromState(cursor, query, filter, fromState);
            } else {
                startFromHistory(cursor, requested);
            }
            return cursor;
        } catch (StatusException e) {
            if (e.status().code() == StatusReason.TIMEOUT.code()) {
                cursor.fail(e.status());
                return cursor;
            }
            cursor.close();
            throw e;
        }
    }

    private void startFromState(CacheCursor cursor, WatchQuery query, SelectionFilter filter, boolean sendState) {
        View view = forVersion(query.resourceVersion());
        cursor.start(view.state(), view.revision());
        if (sendState) {
            List<CachedObject> objects = lists.select(view.state(), filter);
            metrics.initEvents.increment(objects.size());
            cursor.setInitialEvents(objects.iterator(), query.sendInitialEvents() != null && query.bookmarks());
        }
    }

    private void startFromHistory(CacheCursor cursor, long revision) {
        CacheState state = any().state();
        long first = core.history().firstAfter(revision, state.sequence());
        if (first == 0 || core.state().epoch() != state.epoch()) {
            metrics.expiredWatches.increment();
            cursor.fail(StorageStatus.tooOldToWatch(revision, core.history().oldestRevision()));
        } else {
            cursor.start(first - 1, revision, state.epoch());
        }
    }

    /**
     * Initializes the cache before the first write, so that a watch from the write's resource version finds it in the
     * history. A cache that is initialized later loads the history from the store. If initialization is slow, writes
     * proceed without it; otherwise leaders could fail to renew their Leases.
     */
    private void beforeWrite() {
        if (!core.state().ready()) {
            startForSingleObject();
            if (isDeferred() || slowToInitialize) {
                return;
            }
            try {
                awaitInitialized();
            } catch (StatusException e) {
                slowToInitialize = true;
                log.debug("{}: writing without the cache: {}", groupResource, e.getMessage());
            }
        }
    }

    /** Reserves memory for a write, which has to be released, and returns its size. */
    private long admit(long bytes, long ttlSeconds) {
        if (bytes == 0) {
            return 0;
        }
        CacheMemory memory = storeWatcher.memory();
        if (isDeferred() && !isReady() && uncountedBytes.addAndGet(bytes) > memory.uncountedLimit()) {
            awaitInitialized(); // only an initialized cache counts its objects
        }
        if (ttlSeconds > 0) {
            eviction.makeRoom(bytes);
        } else {
            memory.requireShare(groupResource, core.objectBytes(), bytes);
        }
        memory.reserve(bytes);
        return bytes;
    }

    @Override
    public CachedObject create(String namespace, String name, byte[] stored, long ttlSeconds) {
        beforeWrite();
        long admitted = admit(CacheMemory.sizeOf(stored), ttlSeconds);
        try {
            CachedObject created = store.create(namespace, name, stored, ttlSeconds);
            if (created == null) {
                throw new StatusException(Status.alreadyExists(groupResource, name));
            }
            return created;
        } finally {
            storeWatcher.memory().release(admitted);
        }
    }

    @Override
    public @Nullable CachedObject replace(CachedObject expected, byte[] stored, long ttlSeconds) {
        beforeWrite();
        long admitted = admit(CacheMemory.growth(expected, stored), ttlSeconds);
        try {
            return store.replace(expected, stored, ttlSeconds);
        } finally {
            storeWatcher.memory().release(admitted);
        }
    }

    @Override
    public boolean isStored(CachedObject version, byte[] stored) {
        return store.isStored(version, stored);
    }

    @Override
    public @Nullable CachedObject remove(CachedObject expected) {
        beforeWrite();
        return store.remove(expected);
    }

    @Override
    public KeyValueStore.Removal removeUnreadable(String namespace, String name, boolean dryRun) {
        return store.removeUnreadable(namespace, name, dryRun);
    }

    @Override
    public boolean isStale() { return storeWatcher.isStale(); }

    @Override
    public long currentResourceVersion() {
        return metrics.request("getCurrentRevision", storeWatcher::currentRevision);
    }

    @Override
    public Estimate estimate(Selection selection, long limit) {
        return lists.estimate(new SelectionFilter(selection, store.indexer()), limit);
    }

    @Override
    public int cachedSize(String namespace, String name) {
        CachedObject cached = core.state().tree().get(namespace, name);
        return cached == null ? 0 : cached.size();
    }

    /** Terminates all watches and rejects further requests. */
    @Override
    public void close() {
        closed = true;
        initialized.complete(null); // releases requests that are waiting for initialization
        metrics.close();
        storeWatcher.remove(this);
        storeWatcher.writer().execute(core::close);
    }
}
