package io.myriad.cli.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Component;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.LocalRestart;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.positional;
import static io.myriad.cli.command.CommandSpecs.waiting;

/** {@code restart COMPONENT} and {@code restart --rolling}. */
public final class RestartCommand implements Action {
    private static final String GRACEFUL = "--graceful";
    private static final String KILL = "--kill";
    private static final String ROLLING = "--rolling";

    public static CommandSpec spec() {
        return InstallationOptions
                .addTo(command(new RestartCommand(),
                        "Restart one service of a local cluster, or all services in turn."))
                .addPositional(positional("COMPONENT", "a name from 'myriad status'").toBuilder().arity("0..1")
                        .required(false).build())
                .addOption(flag(ROLLING,
                        "restart all processes with the current build, each when the others are ready; leaders last"))
                .addOption(CommandSpecs.kubernetesVersion(
                        "with --rolling, raise a local cluster to the next minor version of Kubernetes", "its own"))
                .addOption(flag(GRACEFUL, "shut the service down gracefully, as in an upgrade (default)"))
                .addOption(flag(KILL, "kill the service to simulate a crash"))
                .addOption(
                        waiting("how long to wait for a service to be ready, such as 90s or 2m; 0s does not wait"));
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        boolean kill = Arguments.isSet(arguments, KILL);
        if (kill && Arguments.isSet(arguments, GRACEFUL)) {
            throw new UserError(GRACEFUL + " and " + KILL + " are mutually exclusive");
        }
        Duration wait = Arguments.waitLimit(arguments);
        boolean rolling = Arguments.isSet(arguments, ROLLING);
        if (rolling == arguments.hasMatchedPositional(0)) {
            throw new UserError("name either a COMPONENT from 'myriad status', or " + ROLLING + " for all of them");
        }
        Arguments.refuseBoth(ROLLING, KILL, arguments);
        if (rolling && !wait.isPositive()) {
            throw new UserError(ROLLING + " waits for each process, so --wait must be longer than 0s");
        }
        Optional<KubernetesVersion> version = Arguments.kubernetesVersion(arguments);
        if (version.isPresent() && !rolling) {
            throw new UserError(Setting.KUBERNETES_VERSION.flag() + " needs " + ROLLING);
        }
        if (!InstallationOptions.isLocal(arguments)) {
            restartContainers(arguments, session, rolling && version.isEmpty());
            return;
        }
        InstallationOptions.validate(arguments);
        String name = Arguments.clusterName(arguments, session);
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(name)) {
            ClusterState state = clusters.loadRunning(name);
            if (rolling) {
                LocalRestart.all(session, state, version.orElse(state.cluster().version()), wait, step -> {});
                return;
            }
            Component component = state.cluster().requireComponent(Arguments.argument(arguments));
            new Lifecycle(session, state).restart(component, !kill, wait);
        }
    }

    private static void restartContainers(ParseResult arguments, Session session, boolean supported)
            throws IOException, InterruptedException {
        if (!supported) {
            throw new UserError("containers can only be restarted with " + ROLLING + " alone; change their version with"
                    + " docker/rolling-update or helm upgrade");
        }
        InstallationOptions.change(arguments, session, (installation, pki, limit) -> {
            // One server may be down, since a restart may repair it.
            installation.requireUpgraded(1, limit);
            installation.publishKeys(pki, List.of(), limit);
            installation.restart(_ -> true, limit);
        });
    }
}
