package io.myriad.cli.cluster;

import java.io.IOException;
import java.time.Duration;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Component;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.positional;
import static io.myriad.cli.command.CommandSpecs.waiting;

/** {@code restart COMPONENT}. */
public final class RestartCommand implements Action {
    private static final String GRACEFUL = "--graceful";
    private static final String KILL = "--kill";

    public static CommandSpec spec() {
        return named(command(new RestartCommand(), "Restart one service of a cluster."))
                .addPositional(positional("COMPONENT", "a name from 'myriad status'"))
                .addOption(flag(GRACEFUL, "shut the service down gracefully, as in an upgrade (default)"))
                .addOption(flag(KILL, "kill the service to simulate a crash"))
                .addOption(
                        waiting("how long to wait for the service to be ready, such as 90s or 2m; 0s does not wait"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        boolean kill = Arguments.isSet(arguments, KILL);
        if (kill && Arguments.isSet(arguments, GRACEFUL)) {
            throw new UserError(GRACEFUL + " and " + KILL + " are mutually exclusive");
        }
        Duration wait = Arguments.waitLimit(arguments);
        String name = Arguments.clusterName(arguments, session);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            ClusterState state = clusters.loadRunning(name);
            Component component = state.cluster().requireComponent(Arguments.argument(arguments));
            new Lifecycle(session, state).restart(component, !kill, wait);
        }
    }
}
