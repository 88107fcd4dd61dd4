package io.myriad.bench.rollout;

import java.util.List;
import java.util.Optional;

import io.myriad.api.StatusException;
import io.myriad.bench.Figure;
import io.myriad.bench.Workspace;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.TransportException;
import io.myriad.terminal.UserError;

/** Removes what a load with {@link Workloads} has created. */
public final class Cleanup {
    private Cleanup() {}

    /** Returns the failure as a figure, so that it does not cost the load's other figures. */
    public static Optional<Figure> of(ApiClient client, List<Workspace> workspaces, boolean restoreNodes)
            throws InterruptedException {
        try {
            for (Workspace workspace : workspaces) {
                workspace.close();
            }
            if (restoreNodes) {
                ProductionNodes.restore(client);
            }
            return Optional.empty();
        } catch (UserError | StatusException | TransportException e) {
            return Optional.of(Figure.failure("removing the objects", e));
        }
    }
}
