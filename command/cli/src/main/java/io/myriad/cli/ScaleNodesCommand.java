package io.myriad.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.cluster.ClusterState;
import io.myriad.cli.cluster.Clusters;
import io.myriad.cli.settings.Setting;
import io.myriad.model.pool.NodePool;

/** {@code scale nodes N}. */
final class ScaleNodesCommand implements Action {
    static final String POOL = "--pool";

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        int nodes = Integer.parseInt(Setting.NODES.check(Commands.argument(arguments), "nodes"));
        Duration wait = Commands.waitLimit(arguments);
        String name = Commands.clusterName(arguments, session);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            ClusterState state = clusters.loadRunning(name);
            List<NodePool> others = state.cluster().size().pools().others();
            if (!arguments.hasMatchedOption(POOL) && !others.isEmpty()) {
                session.progress().line("This scales only the pool " + NodePool.DEFAULT + ". Choose another with "
                        + POOL + ": " + PoolScaling.names(others));
            }
            PoolScaling.scale(session, state, arguments.matchedOptionValue(POOL, NodePool.DEFAULT), nodes, wait);
        }
    }
}
