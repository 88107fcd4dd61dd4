package io.myriad.cli.installation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.archive.ScratchDirectory;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Pki;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.text;

/** The flags that choose between a local cluster, a Compose project and a Helm release. */
public final class InstallationOptions {
    private static final String COMPOSE = "--compose";
    private static final String PROJECT = "--project-name";
    private static final String RELEASE = "--release";
    private static final String NAMESPACE = "--namespace";
    private static final String CONTEXT = "--context";
    /** Longer than for a start: pods may have to be replaced, and all informers list again. */
    private static final String DEFAULT_WAIT = "10m";
    /** The flag that each of these flags needs. */
    private static final Map<String, String> NEEDS = Map.of(PROJECT, COMPOSE, NAMESPACE, RELEASE, CONTEXT, RELEASE,
            Arguments.KUBECONFIG, RELEASE);

    private InstallationOptions() {}

    public static CommandSpec addTo(CommandSpec spec) {
        return named(spec)
                .addOption(flag(COMPOSE, "use the containers of docker-compose.yml instead of a local cluster"))
                .addOption(text(PROJECT, "NAME", "name of the Compose project (myriad; COMPOSE_PROJECT_NAME)"))
                .addOption(text(RELEASE, "NAME", "use this release of the Helm chart instead of a local cluster"))
                .addOption(OptionSpec.builder("-n", NAMESPACE).type(String.class).paramLabel("NAME")
                        .description("namespace of the release (that of the context)").build())
                .addOption(text(CONTEXT, "NAME", "context of the release's host cluster (the current one)"))
                .addOption(OptionSpec.builder(Arguments.KUBECONFIG).type(Path.class).paramLabel("FILE")
                        .description("kubeconfig file with that context ($KUBECONFIG, or ~/.kube/config)").build());
    }

    /** A command's work on an installation. */
    public interface Change {
        void apply(Installation installation, Pki pki, Duration limit) throws IOException, InterruptedException;
    }

    /** Makes a change to the running installation that the flags choose, under its lock. */
    public static void change(ParseResult arguments, Session session, Change change)
            throws IOException, InterruptedException {
        Duration limit = waitLimit(arguments);
        try (Clusters.Lock _ = lock(arguments, session);
                Installation installation = open(arguments, session);
                ScratchDirectory scratch = ScratchDirectory.create()) {
            if (isLocal(arguments)) {
                session.clusters().loadRunning(Arguments.clusterNameQuietly(arguments, session));
            }

            change.apply(installation, installation.pki(scratch.directory("pki")), limit);
        }
    }

    /** Makes a {@link #change} that each API server must support. */
    public static void changeUpgraded(ParseResult arguments, Session session, Change change)
            throws IOException, InterruptedException {
        change(arguments, session, (installation, pki, limit) -> {
            installation.requireUpgraded(0, limit);
            change.apply(installation, pki, limit);
        });
    }

    /** Whether the flags choose a cluster of {@code create cluster}. */
    public static boolean isLocal(ParseResult arguments) {
        return !arguments.hasMatchedOption(COMPOSE) && !arguments.hasMatchedOption(RELEASE);
    }

    /** Returns {@code --wait} for a command that restarts services. */
    public static OptionSpec waitOption() {
        return text(Setting.WAIT.flag(), Setting.WAIT.placeholder(),
                "how long to wait for each service (" + DEFAULT_WAIT + ")");
    }

    public static Duration waitLimit(ParseResult arguments) {
        return Arguments.waitLimit(arguments, DEFAULT_WAIT);
    }

    /** Keeps other commands from changing a local cluster; null for Compose and Helm, which have no lock. */
    public static Clusters.@Nullable Lock lock(ParseResult arguments, Session session) throws IOException {
        return isLocal(arguments) ? session.clusters().lock(Arguments.clusterNameQuietly(arguments, session)) : null;
    }

    /** Rejects flags that contradict each other. */
    public static void validate(ParseResult arguments) {
        List<String> chosen = Stream.of(Arguments.NAME, COMPOSE, RELEASE).filter(arguments::hasMatchedOption).toList();
        if (chosen.size() > 1) {
            throw new UserError(String.join(" and ", chosen) + " are mutually exclusive");
        }
        NEEDS.forEach((option, needed) -> {
            if (arguments.hasMatchedOption(option) && !chosen.contains(needed)) {
                throw new UserError(option + " needs " + needed);
            }
        });
    }

    /** Opens the installation that the flags choose. */
    public static Installation open(ParseResult arguments, Session session) throws IOException, InterruptedException {
        validate(arguments);
        if (arguments.hasMatchedOption(COMPOSE)) {
            return ComposeProject.find(session.terminal(),
                    session.findOnPath("docker").orElseThrow(
                            () -> new UserError("docker was not found on the PATH; " + COMPOSE + " needs it")),
                    arguments.matchedOptionValue(PROJECT,
                            session.environment().getOrDefault("COMPOSE_PROJECT_NAME", "myriad")));
        }
        if (arguments.hasMatchedOption(RELEASE)) {
            return HelmRelease.find(session.progress(), HostCluster.ofKubeconfig(
                    KubeconfigFile.sources(Arguments.file(arguments, Arguments.KUBECONFIG), session.environment()),
                    arguments.matchedOptionValue(CONTEXT, ""), arguments.matchedOptionValue(NAMESPACE, "")),
                    arguments.matchedOptionValue(RELEASE, ""));
        }
        return new LocalInstallation(session, session.clusters().load(Arguments.clusterName(arguments, session)));
    }
}
