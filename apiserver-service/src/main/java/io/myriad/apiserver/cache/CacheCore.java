package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.KeyValueStore.Change;
import io.myriad.apiserver.storage.ObjectSizes;
import io.myriad.apiserver.storage.StoredKind;

/**
 * The state of one resource's cache and the only code that changes it. Except for the accessors, everything runs on the
 * writer thread of {@link StoreWatcher}; readers use the published snapshot.
 *
 * <p>Phases: EMPTY, events are dropped; LOADING, objects are being read from the store and events are buffered; READY,
 * events are applied. {@link #invalidate} returns to EMPTY from both.
 *
 * <p>For each batch of events {@link StoreWatcher} calls {@link #receive} for every event, then {@link #publish}, and,
 * once it has advanced its head, {@link #wake}.
 */
final class CacheCore {
    /** The number of past changes that one task applies. The other caches get no events meanwhile. */
    static final int REPLAY_SLICE = 2_048;

    private enum Phase {
        EMPTY, LOADING, READY
    }

    private final ResourceStore store;
    private final CacheMemory memory;
    private final LongSupplier nanoTime;
    private final StoreWatcher storeWatcher;
    private final EventHistory history;
    private final Topics topics;
    private final Indexes indexes;
    private final @Nullable String watchField;
    private volatile CacheState state = CacheState.INITIAL;

    private Phase phase = Phase.EMPTY;
    private final List<Change> buffered = new ArrayList<>();
    private long bufferedBytes;
    private boolean bufferComplete;
    private ObjectSizes sizes = new ObjectSizes();
    private volatile long objectBytes;
    private volatile long encodedBytes;
    private boolean inBatch;
    private ObjectTree tree = ObjectTree.EMPTY;
    private final List<CacheEvent> batch = new ArrayList<>();
    private int dispatched;

    /**
     * @param store the store client for this resource
     * @param watchField the selectable field by which watches are indexed (upstream's trigger index), or null
     * @param storeWatcher the source of store events
     * @param nanoTime the clock
     */
    CacheCore(ResourceStore store, @Nullable String watchField, CacheLimits limits, StoreWatcher storeWatcher,
            LongSupplier nanoTime) {
        this.store = store;
        this.nanoTime = nanoTime;
        this.storeWatcher = storeWatcher;
        this.memory = storeWatcher.memory();
        this.history = new EventHistory(limits, memory);
        this.topics = new Topics(store.indexer(), watchField);
        this.watchField = watchField;
        this.indexes = new Indexes(store.indexer(), storeWatcher.writer());
    }

    /** Returns the latest published snapshot. */
    CacheState state() {
        return state;
    }

    /**
     * Returns the snapshot at a revision before that of {@code latest}; null if the history does not cover it.
     *
     * @param paginated whether the caller's client is likely to ask for that revision again
     */
    @Nullable
    CacheState stateAt(long revision, CacheState latest, boolean paginated) {
        if (paginated) {
            history.hold(revision, seconds());
        }
        CacheState past = history.at(revision, latest);
        // The history is cleared only after the epoch has changed.
        return state.epoch() == latest.epoch() ? past : null;
    }

    /** Returns the revision up to which all store events have been received. Read it before {@link #state}. */
    long head() {
        return storeWatcher.head();
    }

    StoreWatcher storeWatcher() {
        return storeWatcher;
    }

    EventHistory history() {
        return history;
    }

    Topics topics() {
        return topics;
    }

    Indexes indexes() {
        return indexes;
    }

    ResourceStore store() {
        return store;
    }

    Indexer indexer() {
        return store.indexer();
    }

    StoredKind kind() {
        return store.kind();
    }

    /** Counts a watch that was terminated because its next event was evicted from the event history. */
    void countTerminatedWatcher() {
        store.metrics().terminatedWatchers.increment();
    }

    /** Starts buffering store events; the caller then lists the objects from the store. */
    void startLoading() {
        clearBuffer();
        bufferComplete = true;
        phase = Phase.LOADING;
    }

    private void buffer(Change change) {
        byte[] value = change.value();
        long bytes = change.key().length() + (value == null ? 0L : value.length);
        bufferedBytes += bytes;
        if (memory.addLoading(bytes)) {
            buffered.add(change);
        } else {
            clearBuffer();
            bufferComplete = false;
        }
    }

    private void clearBuffer() {
        buffered.clear();
        memory.addLoading(-bufferedBytes);
        bufferedBytes = 0;
    }

    /**
     * Installs the listed objects. The cache stays in the phase LOADING, for {@link #replayPast} and {@link #finishLoading}.
     *
     * @return false if the buffer overflowed or events are missing, in which case the caller must relist
     */
    boolean install(CacheLoader.Loaded loaded) {
        if (!continuesLoading()) {
            return false;
        }
        indexes.clear();
        history.clear(loaded.revision());
        tree = ObjectTree.ofSorted(loaded.objects());
        sizes = new ObjectSizes();
        loaded.objects().forEach(sizes::add);
        charge();
        // Not marked ready yet: a reader that has read the head revision would assume this snapshot is current up to
        // it.
        state = new CacheState(tree, loaded.revision(), history.nextSequence() - 1, state.epoch() + 1, false);
        topics.begin(history.nextSequence());
        return true;
    }

    /** Applies the next {@link #REPLAY_SLICE} of the loaded changes, from an index. Returns false as {@link #install} does. */
    boolean replayPast(CacheLoader.Loaded loaded, int from) {
        if (!continuesLoading()) {
            return false;
        }
        replay(loaded.changes(), from, Math.min(from + REPLAY_SLICE, loaded.changes().size()), loaded.revision());
        return true;
    }

    /**
     * Applies the events buffered since the list, and makes the cache ready. Returns false as {@link #install} does.
     *
     * @param complete the revision up to which events have been received
     */
    boolean finishLoading(CacheLoader.Loaded loaded, long complete) {
        if (!continuesLoading()) {
            return false;
        }
        phase = Phase.READY;
        replay(buffered, 0, buffered.size(), loaded.complete());
        clearBuffer();
        publish(Math.max(complete, loaded.complete()));
        wake();
        topics.wakeAll();
        if (watchField != null) {
            indexes.prepare(this, watchField);
        }
        return true;
    }

    /** Abandons the loading if events are missing. */
    private boolean continuesLoading() {
        if (phase != Phase.LOADING || !bufferComplete) {
            invalidate();
        }
        return phase == Phase.LOADING;
    }

    /** Applies a range of changes as far as they follow a revision, and records checkpoints for lists at older versions. */
    private void replay(List<Change> changes, int from, int to, long after) {
        for (int i = from; i < to; i++) {
            Change change = changes.get(i);
            if (change.revision() > after) {
                apply(change);
                if (i + 1 == changes.size() || changes.get(i + 1).revision() > change.revision()) {
                    history.checkpoint(new CacheState(tree, change.revision(), history.nextSequence() - 1,
                            state.epoch(), true));
                }
            }
        }
    }

    /**
     * Invalidates the cache after events were missed. Reads are not served until it has been reinitialized. Its watches
     * expire at once, since they would be silent until then.
     */
    void invalidate() {
        phase = Phase.EMPTY;
        clearBuffer();
        inBatch = false;
        batch.clear();
        topics.discard();
        CacheState last = state;
        tree = last.tree();
        state = new CacheState(last.tree(), last.revision(), last.sequence(),
                last.ready() ? last.epoch() + 1 : last.epoch(), false);
        topics.wakeAll();
    }

    /** Terminates all watches and stops serving reads. */
    void close() {
        invalidate();
        history.clear(state.revision());
        sizes = new ObjectSizes();
        charge();
        CacheState last = state;
        state = new CacheState(ObjectTree.EMPTY, last.revision(), last.sequence(), last.epoch() + 1, false);
        topics.wakeAll();
    }

    /** Processes a store event. Returns whether it is the first event of the current batch for this resource. */
    boolean receive(Change change) {
        if (phase == Phase.LOADING) {
            if (bufferComplete) {
                buffer(change);
            }
            return false;
        }
        if (phase == Phase.EMPTY || change.revision() <= state.revision()) {
            return false;
        }
        boolean first = !inBatch;
        if (first) {
            inBatch = true;
            topics.begin(history.nextSequence());
        }
        apply(change);
        return first;
    }

    private void apply(Change change) {
        StoredKind.NamespacedName place = store.kind().parseKey(change.key());
        if (place == null) {
            return;
        }
        CachedObject before = tree.get(place.namespace(), place.name());
        byte[] value = change.value();
        String name = before == null ? place.name() : before.name();
        CachedObject written = value == null
                ? null
                : store.object(place.namespace(), name, value, change.revision(), change.decryptionError());
        CachedObject after = written == null ? null : store.share(written, before);
        if (before == null && after == null) {
            return;
        }
        CacheEvent event = new CacheEvent(history.nextSequence(), change.revision(), before, after, seconds());
        tree = after == null ? tree.without(place.namespace(), place.name()) : tree.with(after);
        if (after != null) {
            sizes.add(after);
        }
        if (before != null) {
            sizes.remove(before);
        }
        charge();
        history.append(event, topics.append(event));
        batch.add(event);
    }

    /** Returns the bytes with which the current objects count against the memory limit. */
    long objectBytes() {
        return objectBytes;
    }

    /** Returns the total length of the current objects' encodings. */
    long encodedBytes() {
        return encodedBytes;
    }

    /** Returns the mean length of the current objects' encodings; 0 without objects. */
    long meanEncodedBytes() {
        return encodedBytes / Math.max(1, state().tree().size());
    }

    private void charge() {
        long charged = memory.charge(sizes);
        memory.addObjects(charged - objectBytes);
        objectBytes = charged;
        encodedBytes = sizes.encodedBytes();
    }

    /** Returns the time of the history's clock. Thread-safe. */
    int seconds() {
        return (int) TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong());
    }

    /** Publishes the current batch to readers as the snapshot at revision {@code complete}. */
    void publish(long complete) {
        indexes.beforePublish(batch);
        topics.publish();
        CacheState last = state;
        state = new CacheState(tree, Math.max(complete, last.revision()), history.nextSequence() - 1, last.epoch(),
                true);
        history.checkpoint(state);
        indexes.afterPublish(batch, state);
        store.metrics().eventsReceived.increment(batch.size());
        dispatched = batch.size();
        batch.clear();
        inBatch = false;
    }

    /** Notifies the watches that the current batch may affect. */
    void wake() {
        store.metrics().eventsDispatched.increment(dispatched);
        topics.wake(history.nextSequence());
    }

    /** Evicts history that has expired. */
    void trim() {
        history.trim(seconds());
        topics.trim();
    }
}
