package io.myriad.cli.cluster;

import java.io.IOException;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;

/** {@code stop}: stops all processes and keeps the data. */
public final class StopCommand implements Action {
    public static CommandSpec spec() {
        return named(command(new StopCommand(), "Stop a cluster and keep its data."));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        String name = Arguments.clusterName(arguments, session);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            Lifecycle lifecycle = new Lifecycle(session, clusters.load(name));
            boolean wasRunning = clusters.isRunning(name);
            lifecycle.stop(Lifecycle.STOP_GRACE);
            session.progress().line("Cluster \"" + name + (wasRunning ? "\" is stopped." : "\" was already stopped."));
        }
    }
}
