package io.myriad.dashboard.action;

import java.io.IOException;

import io.myriad.terminal.UserError;

/** Changes the sizes of a cluster's node pools, which are not part of its API. */
public interface Pools {
    /**
     * Sets the size of a pool, and waits for a limited time until it is reached.
     *
     * @throws UserError if the pool cannot be scaled
     */
    void scale(String pool, int nodes) throws IOException, InterruptedException;
}
