package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.List;

/**
 * When the watch cache of a resource is initialized, and how much event history it loads.
 *
 * @param deferral the delay before a get or write of a single object triggers initialization; lists and watches trigger
 *         it immediately
 * @param pastRevisions the maximum number of past revisions to load, for watches that resume from another API server
 * @param indexedFields the fields that are indexed without waiting for lists that select by them
 */
record InitializationPolicy(Duration deferral, int pastRevisions, List<String> indexedFields) {
    private static final InitializationPolicy DEFAULT = new InitializationPolicy(Duration.ZERO, Integer.MAX_VALUE,
            List.of());
    /**
     * Events are rarely read but can outnumber all other objects, so startup does not wait for them. They are still
     * cached, because the cache enforces the memory limit. {@code kubectl describe} selects them by their object's name.
     */
    private static final InitializationPolicy EVENTS = new InitializationPolicy(Duration.ofMinutes(2),
            Integer.MAX_VALUE, List.of("involvedObject.name"));
    /**
     * Lease renewals make up most revisions of a large cluster. Lease watchers receive an event every few seconds, so a
     * short history is enough.
     */
    private static final InitializationPolicy LEASES = new InitializationPolicy(Duration.ZERO, 10_000, List.of());

    /** Returns the policy for a group resource, such as {@code deployments.apps}. */
    static InitializationPolicy of(String groupResource) {
        return switch (groupResource) {
            case "events" -> EVENTS;
            case "leases.coordination.k8s.io" -> LEASES;
            default -> DEFAULT;
        };
    }
}
