package io.myriad.bench.rollout;

import java.time.Duration;

import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.terminal.Progress;

/** The applications of a load that needs a full or busy cluster. */
public interface Workloads extends AutoCloseable {
    /** Returns workloads of about this many pods, which do not exist yet. */
    static Workloads of(ApiClient client, Workspace workspace, Shape shape, int pods) {
        return shape == Shape.COMPANY
                ? new Company(client, workspace, Math.ceilDiv(pods, Team.PODS))
                : new Deployments(client, workspace, shape, pods);
    }

    /** Gives the nodes what the shape needs. */
    void prepareNodes() throws InterruptedException;

    /** Creates the applications, and returns the seconds until all pods were ready. */
    double fill(Duration limit, Progress progress) throws InterruptedException;

    /** Starts a rolling update of all applications, unless one is in progress. */
    void keepUpdating() throws InterruptedException;

    /** Whether the last rolling update is complete. */
    boolean isUpdated();

    @Override
    void close();
}
