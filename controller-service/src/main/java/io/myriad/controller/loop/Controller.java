package io.myriad.controller.loop;

import java.util.concurrent.CompletableFuture;

/**
 * A controller. Its informers run on every replica; it reconciles only between {@link #start} and {@link #stop}, while
 * its replica is the leader.
 */
public interface Controller {
    /** Returns the controller's upstream name, used in flags, logs and metrics. */
    String name();

    /**
     * Performs any initialization beyond the informers requested in the constructor, which are started afterwards.
     *
     * @return a future that completes when the controller is ready to lead
     */
    default CompletableFuture<Void> prepare() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Starts reconciling changes, and then all existing objects, when this replica becomes the leader. Returns quickly.
     */
    void start();

    /**
     * Stops reconciling. In-progress work may finish within the grace period.
     *
     * @return a future that completes when the controller makes no more writes
     */
    CompletableFuture<Void> stop(long graceMillis);
}
