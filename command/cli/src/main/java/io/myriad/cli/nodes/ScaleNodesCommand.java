package io.myriad.cli.nodes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.PoolScaling;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.model.pool.NodePool;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.positional;
import static io.myriad.cli.command.CommandSpecs.text;
import static io.myriad.cli.command.CommandSpecs.waiting;

/** {@code scale nodes N}. */
public final class ScaleNodesCommand implements Action {
    private static final String POOL = "--pool";

    public static CommandSpec spec() {
        return named(command(new ScaleNodesCommand(), "Change the number of nodes of a pool."))
                .addPositional(positional("N", "the new number of nodes"))
                .addOption(text(POOL, "NAME", "a name from 'myriad get pools' (default)"))
                .addOption(waiting());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        int nodes = Integer.parseInt(Setting.NODES.check(Arguments.argument(arguments), "nodes"));
        Duration wait = Arguments.waitLimit(arguments);
        String name = Arguments.clusterName(arguments, session);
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
