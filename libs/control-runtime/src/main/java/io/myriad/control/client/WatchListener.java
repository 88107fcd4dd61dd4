package io.myriad.control.client;

import org.jspecify.annotations.Nullable;

/**
 * Receives the events of a watch. Calls are sequential, each happening-before the next, but may come from different
 * threads. A slow listener delays only its own watch.
 */
public interface WatchListener {
    /** The type of a watch event. */
    enum EventType {
        ADDED,
        MODIFIED,
        DELETED,
        /** Reports only the resource version up to which all events have been delivered. */
        BOOKMARK
    }

    /** Called when the server has accepted the watch. */
    default void opened() {}

    /** Handles an event. An exception thrown here ends the watch with that cause. */
    void event(EventType type, ApiObject object);

    /**
     * Called exactly once, as the last call, when the watch ends.
     *
     * @param why null if the server closed it normally; a {@link io.myriad.api.StatusException} if the server rejected
     *         it or sent an error; a {@link TransportException} if the connection broke
     */
    void closed(@Nullable Throwable why);
}
