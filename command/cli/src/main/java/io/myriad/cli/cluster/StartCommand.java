package io.myriad.cli.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.LocalAddress;
import io.myriad.local.cluster.Upgrade;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.ServiceCheck;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.process.Supervisor;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.waiting;

/** {@code start}: starts a stopped cluster with its data. */
public final class StartCommand implements Action {
    public static CommandSpec spec() {
        return named(command(new StartCommand(), "Start a stopped cluster.")).addOption(waiting())
                .addOption(CommandSpecs.kubernetesVersion("upgrade it to the next minor version of Kubernetes",
                        "its own"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        String name = Arguments.clusterName(arguments, session);
        Duration wait = Arguments.waitLimit(arguments);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            ClusterState state = clusters.load(name);
            KubernetesVersion own = state.cluster().version();
            KubernetesVersion version = Arguments.kubernetesVersion(arguments).orElse(own);
            Upgrade.require("cluster '" + name + "'", own, version);
            Lifecycle lifecycle = new Lifecycle(session, state);
            Supervisor supervisor = state.cluster().directory().supervisor();
            if (supervisor.supervisor().isPresent()) {
                if (!version.equals(own)) {
                    throw new UserError("cluster '" + name + "' is running; upgrade it with '"
                            + state.cluster().command("restart --rolling --kubernetes-version " + version) + "'");
                }
                if (lifecycle.isReady()) {
                    throw new UserError("cluster '" + name + "' is already running; see '"
                            + state.cluster().command("status") + "'");
                }
                session.progress().line("Cluster \"" + name + "\" is already starting ...");
                lifecycle.resume(wait);
                session.progress().line(lifecycle.contextMessage());
                return;
            }
            if (supervisor.isAnythingAlive()) {
                // An earlier 'stop' was interrupted.
                lifecycle.stop(Lifecycle.STOP_GRACE);
            }
            LocalAddress.require(state.cluster().listen());
            boolean copy = state.isCopy();
            if (copy) {
                String origin = state.origin();
                state = clusters.adopt(state, session.random());
                session.progress().line(
                        "Cluster \"" + name + "\" was copied from \"" + origin + "\" and is now a cluster of its own.");
            }
            Optional<String> occupied = state.cluster().ports().firstOccupied(state.cluster().listen());
            if (occupied.isPresent()) {
                throw new UserError(
                        "port " + occupied.get() + " of cluster '" + name
                                + "' is in use by another program; stop that program, and start the cluster again");
            }
            Files.deleteIfExists(state.cluster().directory().initialSnapshot());
            ServiceCheck.run(session, state.cluster().with(version), state.cluster().components().map(Component::kind));
            if (!version.equals(own)) {
                session.progress()
                        .line("Upgrading cluster \"" + name + "\" from Kubernetes " + own + " to " + version + " ...");
                state = state.with(state.cluster().with(version));
                state.write();
            }
            session.progress().line("Starting cluster \"" + name + "\" ...");
            lifecycle = new Lifecycle(session, state);
            lifecycle.start(wait, copy);
            session.progress().line(lifecycle.contextMessage());
        }
    }
}
