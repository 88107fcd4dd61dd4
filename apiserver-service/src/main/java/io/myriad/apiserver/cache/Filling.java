package io.myriad.apiserver.cache;

import java.time.Duration;

/**
 * When the cache of a resource is filled, and how far back.
 *
 * @param deferral how long reads and writes of single objects leave the cache empty; lists and watches fill it at once
 * @param pastRevisions of how many revisions the changes are read at most, for watches that come from another server
 */
record Filling(Duration deferral, int pastRevisions) {
    private static final Filling USUAL = new Filling(Duration.ZERO, Integer.MAX_VALUE);
    /**
     * Few clients read events, but there may be more of them than of all other objects: a start needn't wait for them. They
     * are cached all the same, because their memory is counted there.
     */
    private static final Filling EVENTS = new Filling(Duration.ofMinutes(2), Integer.MAX_VALUE);
    /** Most revisions of a large cluster renew a Lease. Whoever watches Leases hears of one every few seconds, and needs no more. */
    private static final Filling LEASES = new Filling(Duration.ZERO, 10_000);

    /** @param groupResource such as {@code deployments.apps} */
    static Filling of(String groupResource) {
        return switch (groupResource) {
            case "events" -> EVENTS;
            case "leases.coordination.k8s.io" -> LEASES;
            default -> USUAL;
        };
    }
}
