package io.myriad.controller;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.control.informer.InformerFactory;
/**
 * Decides when a replica stops waiting for informers that do not sync, so that one unreadable resource does not keep all
 * controllers from starting. Slow lists are awaited as long as they make progress. Not thread-safe.
 */
final class InitialSync {
    /** The timeout of upstream's garbage collector. */
    private static final Duration STALL_LIMIT = Duration.ofSeconds(30);
    /** The limit if the server has rejected the lists of all remaining resources. */
    private static final Duration REJECTION_LIMIT = Duration.ofSeconds(5);
    /**
     * Without these, a replica could do almost nothing, and must not be taken for a standby. With an unreadable object,
     * no other replica would do better.
     */
    private static final Set<String> REQUIRED = Set.of("pods", "nodes");

    private Map<String, Integer> listed = Map.of();
    private long progressNanos;

    /** To be called periodically, once any informer has synced. */
    boolean givesUp(List<InformerFactory.Unsynced> unsynced, long nowNanos) {
        Map<String, Integer> now = unsynced.stream()
                .collect(Collectors.toMap(InformerFactory.Unsynced::resource, InformerFactory.Unsynced::objects));
        if (!now.equals(listed)
                || unsynced.stream().anyMatch(one -> REQUIRED.contains(one.resource()) && !one.unreadable())) {
            listed = now;
            progressNanos = nowNanos;
        }
        boolean rejected = unsynced.stream().allMatch(resource -> resource.rejection() != null);
        return nowNanos - progressNanos >= (rejected ? REJECTION_LIMIT : STALL_LIMIT).toNanos();
    }
}
