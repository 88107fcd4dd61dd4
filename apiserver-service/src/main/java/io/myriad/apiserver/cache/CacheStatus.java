package io.myriad.apiserver.cache;

/**
 * The state of a watch cache, for operators. The values are read without synchronization, and may be of slightly
 * different moments.
 *
 * @param ready false until the first request for the resource, and while the cache is being initialized
 * @param historyEvents the number of events from which watches can resume
 * @param historyBytes the memory of the replaced and deleted objects in these events
 * @param indexes the number of label and field indexes
 */
public record CacheStatus(String resource, boolean ready, long objects, long resourceVersion, int historyEvents,
        long historyBytes, int indexes) {}
