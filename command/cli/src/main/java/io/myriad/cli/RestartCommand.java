package io.myriad.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.ClusterState;
import io.myriad.cli.cluster.Clusters;
import io.myriad.cli.cluster.Component;
import io.myriad.cli.error.UserError;

/** {@code restart COMPONENT}. */
final class RestartCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        boolean kill = Commands.isSet(arguments, Commands.KILL);
        if (kill && Commands.isSet(arguments, Commands.GRACEFUL)) {
            throw new UserError(Commands.GRACEFUL + " and " + Commands.KILL + " are mutually exclusive");
        }
        Duration wait = Commands.waitLimit(arguments);
        String name = Commands.clusterName(arguments, session);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            ClusterState state = clusters.loadRunning(name);
            Component component = component(state.cluster(), Commands.argument(arguments));
            new Lifecycle(session, state).restart(component, !kill, wait);
        }
    }

    /** Returns the named component, or fails with the list of valid names. */
    static Component component(Cluster cluster, String componentName) {
        return cluster.component(componentName).orElseThrow(
                () -> new UserError("cluster '" + cluster.name() + "' has no service '" + componentName + "'; it has: "
                        + cluster.components().map(Component::name).collect(Collectors.joining(", "))));
    }
}
