package io.myriad.apiserver.cache;

import io.myriad.process.HeapShare;

/**
 * The limits of a watch cache.
 *
 * @param historyMin the number of events kept regardless of their age
 * @param historyMax the maximum number of events kept; a power of two
 * @param historyMillis how long an event is kept if capacity allows; longer than the bookmark interval, so that a
 *         client can resume from its last bookmark
 * @param objectBytes the memory limit for current objects, across all resources
 * @param historyBytes the memory limit for replaced and deleted objects, across all resources
 * @param checkpointEvents the number of events between the snapshots kept for lists at older resource versions; events
 *         in between are undone
 * @param freshMillis how long a read waits for the cache to reach the required resource version
 * @param initializationMillis how long a request waits for the cache to initialize
 * @param loadBytes the memory limit for events buffered during initialization; a cache that exceeds it relists
 * @param spareBytes the heap beyond all limits, for objects that no longer share their bytes
 */
record CacheLimits(int historyMin, int historyMax, long historyMillis, long objectBytes, long historyBytes,
        int checkpointEvents, long freshMillis, long initializationMillis, long loadBytes, long spareBytes) {
    /** Returns the default limits, with the memory limits derived from the maximum heap size. */
    static CacheLimits ofHeap() {
        return new CacheLimits(128, 1 << 17, 75_000, HeapShare.API_OBJECTS.bytes(), HeapShare.API_HISTORY.bytes(), 512,
                3_000, 10_000, HeapShare.API_LOADING.bytes(), HeapShare.spareBytes());
    }
}
