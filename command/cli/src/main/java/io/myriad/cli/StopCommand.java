package io.myriad.cli;

import java.io.IOException;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.cluster.Clusters;

/** {@code stop}: stops all processes and keeps the data. */
final class StopCommand implements Action {

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        String name = Commands.clusterName(arguments, session);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            Lifecycle lifecycle = new Lifecycle(session, clusters.load(name));
            boolean wasRunning = clusters.isRunning(name);
            lifecycle.stop(Lifecycle.STOP_GRACE);
            session.progress().line("Cluster \"" + name + (wasRunning ? "\" is stopped." : "\" was already stopped."));
        }
    }
}
