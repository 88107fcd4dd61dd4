package io.myriad.apiserver.cache;

import java.util.Iterator;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.StorageStatus;
import io.myriad.apiserver.storage.WatchCursor;

/**
 * A watch on the cache: a position in the event history and a filter. Delivers the objects of the initial snapshot if
 * the watch asked for them, then the events that follow it.
 *
 * <p>{@link #poll} sets {@code idle} and checks for events once more before it returns null; the writer publishes
 * before it reads {@code idle}, and calls {@code onReady} only if it resets the flag. So no event is missed, and busy
 * consumers are not notified repeatedly.
 */
final class CacheCursor implements WatchCursor {

    /** How often a watch that is still sending its initial state renews its hold on the history. */
    private static final int HOLD_INTERVAL_SECONDS = EventHistory.HOLD_SECONDS / 4;

    private final CacheCore core;
    private final SelectionFilter filter;
    private final Runnable onReady;
    private final boolean bookmarks;
    private final AtomicBoolean idle = new AtomicBoolean(true);

    private @Nullable Topic topic;
    /** The {@link Fingerprint} bits that every event for this watch contains. */
    private long fingerprint;
    private @Nullable Iterator<CachedObject> initial;
    private boolean initialEndDue;
    /** Whether the watch has begun with initial events, and has not yet caught up with the events after them. */
    private boolean starting;
    private int heldSeconds;
    /** The resource version at which the watch starts; older events and bookmarks are not sent. */
    private long startRevision;
    /** The sequence number of the last event examined. */
    private long position;
    private int epoch;
    private @Nullable Event ahead;
    private boolean ended;

    CacheCursor(CacheCore core, SelectionFilter filter, boolean bookmarks, Runnable onReady) {
        this.core = core;
        this.filter = filter;
        this.bookmarks = bookmarks;
        this.onReady = onReady;
    }

    /** Subscribes the watch to notifications. Called before {@link #start}, so that no event is missed in between. */
    void subscribe() {
        topic = core.topics().subscribe(this, core.topics().keyFor(filter));
        fingerprint = core.topics().fingerprintOf(filter);
    }

    /**
     * Positions the watch just after a snapshot.
     *
     * @param state the snapshot whose events are skipped
     * @param revision the resource version to start from
     */
    void start(CacheState state, long revision) {
        position = state.sequence();
        startRevision = revision;
        epoch = state.epoch();
    }

    /** Positions the watch at a sequence number within the event history. */
    void start(long lastSequence, long revision, int ofEpoch) {
        position = lastSequence;
        startRevision = revision;
        epoch = ofEpoch;
    }

    /**
     * Sets the initial events of the watch.
     *
     * @param objects the objects of the snapshot that match the selector
     * @param endBookmark whether a bookmark marks the end of the initial events
     */
    void setInitialEvents(Iterator<CachedObject> objects, boolean endBookmark) {
        initial = objects;
        initialEndDue = endBookmark;
        starting = true;
        heldSeconds = core.seconds();
    }

    /** Terminates the watch with an ERROR event. */
    void fail(Status status) {
        ahead = new Event(EventType.ERROR, null, 0, false, status);
    }

    /** Called by the writer thread after it has published events that may match this watch. */
    void wake() {
        if (idle.get() && idle.compareAndSet(true, false)) {
            onReady.run();
        }
    }

    @Override
    public @Nullable Event poll() {
        if (ended) {
            return null;
        }
        if (starting) {
            holdHistory();
        }
        Event event = ahead;
        ahead = null;
        if (event == null) {
            event = initialEvent();
        }
        while (event == null) {
            CacheState state = core.state();
            event = next(state);
            if (event == null) {
                starting = false;
                idle.set(true);
                if (core.state() == state) {
                    return null;
                }
                idle.set(false);
            }
        }
        ended = event.type() == EventType.ERROR;
        return event;
    }

    /** A client whose initial events take longer than the history lasts would otherwise relist forever. */
    private void holdHistory() {
        int now = core.seconds();
        if (now - heldSeconds >= HOLD_INTERVAL_SECONDS) {
            heldSeconds = now;
            core.history().hold(startRevision, now);
        }
    }

    private @Nullable Event initialEvent() {
        Iterator<CachedObject> objects = initial;
        if (objects != null) {
            if (objects.hasNext()) {
                CachedObject object = objects.next();
                return new Event(EventType.ADDED, object, object.resourceVersion(), false, null);
            }
            initial = null;
        }
        if (!initialEndDue) {
            return null;
        }
        initialEndDue = false;
        return new Event(EventType.BOOKMARK, null, startRevision, true, null);
    }

    /** Returns the next matching event up to the given snapshot, or null. */
    private @Nullable Event next(CacheState state) {
        if (state.epoch() != epoch) {
            return tooOld();
        }
        while (position < state.sequence()) {
            long sequence = topic == null
                    ? position + 1
                    : core.history().skipOthers(topic.next(position), state.sequence(), fingerprint);
            if (sequence > state.sequence()) {
                position = state.sequence();
                return null;
            }
            CacheEvent event = core.history().at(sequence);
            if (event == null) {
                core.countTerminatedWatcher();
                return tooOld();
            }
            position = sequence;
            if (event.revision() > startRevision) {
                Event seen = seen(event);
                if (seen != null) {
                    return seen;
                }
            }
        }
        return null;
    }

    private @Nullable Event seen(CacheEvent event) {
        CachedObject before = event.before();
        CachedObject after = event.after();
        if ((filter.failsOn(after) ? after : before) instanceof CachedObject.Unreadable unreadable
                && filter.failsOn(unreadable)) {
            return new Event(EventType.ERROR, null, 0, false, StorageStatus.unreadableEvent(unreadable));
        }
        boolean was = before != null && filter.matches(before);
        boolean is = after != null && filter.matches(after);
        if (is) {
            return new Event(was ? EventType.MODIFIED : EventType.ADDED, after, event.revision(), false, null);
        }
        return was
                ? new Event(EventType.DELETED, event.deletedObject(core.store()), event.revision(), false, null)
                : null;
    }

    private Event tooOld() {
        core.store().metrics().expiredWatches.increment();
        CacheEvent last = core.history().at(position);
        return new Event(EventType.ERROR, null, 0, false, StorageStatus.tooOldToWatch(
                last == null ? startRevision : last.revision(), core.history().oldestRevision()));
    }

    @Override
    public @Nullable Event bookmark() {
        if (!bookmarks || ended || ahead != null || initial != null || initialEndDue) {
            return null;
        }
        long head = core.head();
        CacheState state = core.state();
        ahead = next(state);
        if (ahead != null || !state.ready()) {
            return null;
        }
        long revision = Math.max(head, state.revision());
        return revision < startRevision ? null : new Event(EventType.BOOKMARK, null, revision, false, null);
    }

    @Override
    public void close() {
        ended = true;
        initial = null;
        core.topics().unsubscribe(this, topic);
    }
}
