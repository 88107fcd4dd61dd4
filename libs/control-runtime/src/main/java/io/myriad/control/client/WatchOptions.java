package io.myriad.control.client;

/**
 * The options of a watch.
 *
 * @param resourceVersion the version after which events start; empty with {@code sendInitialEvents} for the latest
 *         state
 * @param sendInitialEvents whether the server first sends the existing objects, followed by a bookmark (WatchList)
 * @param timeoutSeconds the time after which the server closes the watch; 0 for the server's default
 */
public record WatchOptions(String resourceVersion, boolean sendInitialEvents, int timeoutSeconds) {}
