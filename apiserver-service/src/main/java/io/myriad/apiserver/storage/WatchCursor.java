package io.myriad.apiserver.storage;

import org.jspecify.annotations.Nullable;

import io.myriad.api.Status;

/**
 * The position of a watch in the event history. Events are pulled, so there is no queue per watch and a slow client
 * delays only itself. Not thread-safe.
 */
public interface WatchCursor extends AutoCloseable {
    enum EventType {
        ADDED, MODIFIED, DELETED, BOOKMARK, ERROR
    }

    /**
     * A watch event.
     *
     * @param type the event type relative to the watch's selector: an object that stops matching is DELETED
     * @param object the object; for DELETED its last matching state with the event's resource version; null for
     *         BOOKMARK and ERROR
     * @param resourceVersion the resource version of the event or bookmark
     * @param initialEventsEnd for BOOKMARK: whether it ends the initial events
     * @param status for ERROR: why the watch is terminated
     */
    record Event(EventType type, @Nullable CachedObject object, long resourceVersion, boolean initialEventsEnd,
            @Nullable Status status) {}

    /** Returns the next event, or null when there is none yet. After an ERROR event there is nothing more. */
    @Nullable
    Event poll();

    /** Returns a bookmark at the current resource version, or null if there are still events to poll. */
    @Nullable
    Event bookmark();

    /** Stops the watch. {@code onReady} is not called afterwards, although a call may still be in progress. */
    @Override
    void close();
}
