package io.myriad.control.election;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Callbacks for acquiring and losing leadership. They are called on the elector's thread and must return quickly. */
public interface LeaderCallbacks {
    /**
     * Starts the workers after this replica has acquired the lease.
     *
     * @param term the number of leader transitions
     * @param written the highest resource version that the previous leader wrote, by resource, if it released the lease
     */
    void startLeading(int term, Map<String, Long> written);

    /**
     * Stops the workers. Unless the lease is already lost, it is renewed until the future completes and released only
     * then. If the future fails, a write may still be executed, so the lease is left to expire.
     */
    CompletableFuture<Void> stopLeading();

    /**
     * Returns the resource versions to pass to the next leader's {@link #startLeading}. Called after the workers have
     * stopped.
     */
    default Map<String, Long> written() {
        return Map.of();
    }

    /** Whether this replica's caches receive no changes. It then releases the lease, and does not acquire it. */
    default boolean isBlind() {
        return false;
    }

    /** Called when a new leader is observed, which may be this replica. */
    default void leaderChanged(String identity) {}
}
