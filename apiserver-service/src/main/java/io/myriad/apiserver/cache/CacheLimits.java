package io.myriad.apiserver.cache;

import io.myriad.metrics.HeapShare;

/**
 * The bounds of a watch cache.
 *
 * @param historyMin events kept however old they are
 * @param historyMax events kept at the most; a power of two
 * @param historyMillis how long an event is kept while there is room: longer than the time between two bookmarks, so that a
 *            client that has one can go on from it
 * @param objectBytes what all objects may take in memory, of all resources
 * @param historyBytes what objects may take that have been replaced or deleted, of all resources
 * @param checkpointEvents after how many events a tree is kept for lists of older versions; what lies between is replayed
 * @param freshMillis how long a read waits for the version that it needs
 * @param initializationMillis how long a request waits for a cache that is being filled
 * @param loadBytes what changes may take that are held back while caches are being filled; with more a cache starts again
 */
record CacheLimits(int historyMin, int historyMax, long historyMillis, long objectBytes, long historyBytes,
        int checkpointEvents, long freshMillis, long initializationMillis, long loadBytes) {
    /** As much as this process has memory for. */
    static CacheLimits ofHeap() {
        return new CacheLimits(128, 1 << 17, 75_000, HeapShare.API_OBJECTS.bytes(), HeapShare.API_HISTORY.bytes(), 512,
                3_000, 10_000, HeapShare.API_LOADING.bytes());
    }
}
