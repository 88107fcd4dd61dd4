package io.myriad.apiserver.storage;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;

/**
 * The objects of one resource. Reads follow the API's resource version semantics (the table in KEP-2340); a read
 * without a resource version is linearizable. Writes use optimistic concurrency: each names the version that it
 * replaces. Methods block and must run on virtual threads, never on an event loop. Thread-safe.
 *
 * <p>Failures are {@link StatusException}: NotFound, AlreadyExists, Conflict, Expired (410, the version was
 * compacted; for a list it carries a new continue token where upstream's does), Timeout (504, the version is in the
 * future), TooManyRequests (429, not initialized yet), ServiceUnavailable (the store is unreachable), and
 * {@link StorageStatus.UnreadableException} for a get, list or initial events that could contain an unreadable object.
 */
public interface ObjectStorage {
    /** How to match the resource version of a list request ({@code resourceVersionMatch}). */
    enum VersionMatch {
        /** No {@code resourceVersionMatch} was specified. */
        UNSET,
        /** The result is at least as new as the requested resource version. */
        NOT_OLDER_THAN,
        /** The result is at exactly the requested resource version. */
        EXACT
    }

    /**
     * A validated list request.
     *
     * @param selection the selected objects
     * @param resourceVersion as the client sent it: empty, {@code 0}, or a number
     * @param match how to match it
     * @param limit the maximum number of objects, 0 for all
     * @param continueToken the continue token, or empty
     */
    record ListQuery(Selection selection, String resourceVersion, VersionMatch match, long limit,
            String continueToken) {
        /** Returns the limit that takes effect: version 0 is served in one piece. */
        public long pageSize() {
            return resourceVersion.equals("0") ? 0 : limit;
        }
    }

    /**
     * The result of a list request.
     *
     * @param resourceVersion the resource version of the list
     * @param items the objects in key order; a view on an immutable snapshot
     * @param continueToken the token for the next page, or empty after the last one
     * @param remainingItemCount the number of remaining objects, or null if unknown (with selectors)
     * @param scanned the number of objects that were examined to find the items
     */
    record ListResult(long resourceVersion, List<CachedObject> items, String continueToken,
            @Nullable Long remainingItemCount, long scanned) {}

    /**
     * A validated watch request.
     *
     * @param selection the selected objects
     * @param resourceVersion as the client sent it: empty, {@code 0}, or a number
     * @param sendInitialEvents null if not specified
     * @param bookmarks whether the client accepts bookmarks
     */
    record WatchQuery(Selection selection, String resourceVersion, @Nullable Boolean sendInitialEvents,
            boolean bookmarks) {
        /** Whether the watch begins with an event for each existing object. */
        public boolean startsWithState() {
            return sendInitialEvents == null
                    ? StorageStatus.parseResourceVersion(resourceVersion) == 0
                    : sendInitialEvents;
        }
    }

    /**
     * The work that a request would take.
     *
     * @param known false while the cache is not initialized
     * @param objects the number of objects that it would examine
     * @param bytes their approximate size
     */
    record Estimate(boolean known, long objects, long bytes) {
        public static final Estimate NONE = new Estimate(true, 0, 0);
        public static final Estimate UNKNOWN = new Estimate(false, 0, 0);
    }

    /**
     * Reads an object.
     *
     * @param resourceVersion empty for a linearizable read, {@code 0} for any cached version, else at least that
     *         version
     * @return null if the object does not exist
     */
    @Nullable
    CachedObject get(String namespace, String name, String resourceVersion);

    /** Lists objects in key order. */
    ListResult list(ListQuery query);

    /**
     * Opens a watch.
     *
     * @param onReady called from any thread, without blocking, whenever {@link WatchCursor#poll} may have more; calls
     *     may be spurious and may come before this method returns
     */
    WatchCursor watch(WatchQuery query, Runnable onReady);

    /**
     * Creates an object.
     *
     * @param stored the encoded object without a resource version
     * @param ttlSeconds the time to live, 0 for none
     */
    CachedObject create(String namespace, String name, byte[] stored, long ttlSeconds);

    /**
     * Updates an object if {@code expected} is its current version.
     *
     * @return the new version, or null on a conflict
     */
    @Nullable
    CachedObject replace(CachedObject expected, byte[] stored, long ttlSeconds);

    /**
     * Whether nothing has to be written: this version is the current one, the store has it as this encoding without a
     * resource version, and its encryption key is current.
     */
    boolean isStored(CachedObject version, byte[] stored);

    /**
     * Deletes an object if {@code expected} is its current version.
     *
     * @return the deleted object with the resource version of the deletion, or null on a conflict
     */
    @Nullable
    CachedObject remove(CachedObject expected);

    /** Deletes the stored value of an object only if it is corrupt. */
    KeyValueStore.Removal removeUnreadable(String namespace, String name, boolean dryRun);

    /** Whether watches may have been missing changes for several seconds, because none arrive from the store. */
    default boolean isStale() {
        return false;
    }

    /** Returns the current resource version, read from a quorum of the store. */
    long currentResourceVersion();

    /**
     * Estimates the work of a list from the cache and its indexes. Does not block.
     *
     * @param limit the maximum number of objects, 0 for all
     */
    Estimate estimate(Selection selection, long limit);

    /** Returns the bytes of an object's cached version, or 0 if none is cached. Does not block. */
    int cachedSize(String namespace, String name);
}
