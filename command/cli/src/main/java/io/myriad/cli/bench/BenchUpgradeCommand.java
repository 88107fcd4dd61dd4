package io.myriad.cli.bench;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.upgrade.UpgradeLoad;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench upgrade}. It restarts processes, so it uses a new cluster unless the user names one. */
final class BenchUpgradeCommand implements Action {
    static final String KILL = "--kill";
    static final String COMMAND = "--command";
    static final String SERVERS = "--servers";
    static final String COMPARE = "--compare";

    private final CommandRunner myriad;

    BenchUpgradeCommand(CommandRunner myriad) {
        this.myriad = myriad;
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        validate(arguments);
        Map<String, String> settings = BenchCommand.settings(Load.UPGRADE, arguments);
        settings.put(Settings.KILL, Boolean.toString(Arguments.isSet(arguments, KILL)));
        if (arguments.hasMatchedOption(COMMAND)) {
            settings.put(Settings.COMMAND, arguments.matchedOptionValue(COMMAND, ""));
        }
        if (arguments.hasMatchedOption(SERVERS)) {
            settings.put(Settings.SERVERS, servers(arguments.matchedOptionValue(SERVERS, "")));
        }
        if (Arguments.isSet(arguments, COMPARE)) {
            settings.put(Settings.ETCD,
                    BenchCommand.program(arguments, BenchCommands.ETCD, session).toAbsolutePath().toString());
            settings.put(Settings.KUBE_APISERVER,
                    BenchCommand.program(arguments, BenchCommands.KUBE_APISERVER, session).toAbsolutePath().toString());
        }
        Optional<Path> kubeconfig = Arguments.file(arguments, Arguments.KUBECONFIG);
        try (Undo undo = new Undo()) {
            if (kubeconfig.isEmpty()) {
                runOnNewCluster(clusterFlags(arguments), settings, session, undo);
            } else if (Files.exists(kubeconfig.get())) {
                start(kubeconfig.get(), session.clusters(), settings, session, undo);
            } else {
                throw new UserError(kubeconfig.get() + " does not exist. Omit --kubeconfig to use a new cluster");
            }
        }
    }

    private static void validate(ParseResult arguments) {
        require(arguments, Arguments.KUBECONFIG, COMMAND, SERVERS, BenchCommands.KEEP);
        require(arguments, COMPARE, BenchCommands.ETCD, BenchCommands.KUBE_APISERVER);
        Arguments.refuseBoth(Arguments.KUBECONFIG, LoadOption.NODES.flag(), arguments);
        Arguments.refuseBoth(KILL, COMMAND, arguments);
        Stream.of(KILL, Shape.FLAG, Arguments.KUBECONFIG)
                .forEach(flag -> Arguments.refuseBoth(COMPARE, flag, arguments));
        if (Arguments.isSet(arguments, KILL) && value(arguments, LoadOption.PODS) == 0) {
            throw new UserError(KILL + " kills processes during a rollout, so --pods must be at least 1");
        }
    }

    private static void require(ParseResult arguments, String needed, String... flags) {
        for (String flag : flags) {
            if (arguments.hasMatchedOption(flag) && !arguments.hasMatchedOption(needed)) {
                throw new UserError(flag + " needs " + needed);
            }
        }
    }

    private static long value(ParseResult arguments, LoadOption option) {
        return option
                .parse(arguments.matchedOptionValue(option.flag(), Load.UPGRADE.defaults().getOrDefault(option, "")));
    }

    private static String servers(String list) {
        List<String> urls = List.of(list.split(",", -1));
        if (!urls.stream().allMatch(BenchUpgradeCommand::isServer)) {
            throw new UserError(SERVERS + ": '" + list
                    + "' is not a list of URLs, such as https://localhost:6443,https://localhost:6444");
        }
        return String.join("\n", urls);
    }

    private static boolean isServer(String url) {
        try {
            return url.startsWith("https://") && new URI(url).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static List<String> clusterFlags(ParseResult arguments) {
        long nodes = value(arguments, LoadOption.NODES);
        if (Arguments.isSet(arguments, COMPARE)) {
            // The load stores its own Nodes. The simulated ones only make the JVMs those of a cluster of that size.
            return List.of("--stores=3", "--apiservers=2", "--controllers=0", "--schedulers=0", "--wait=30m",
                    "--nodes=" + Math.min(nodes, JavaCommand.SMALL_CLUSTER_NODES + 1L));
        }
        long pods = value(arguments, LoadOption.PODS);
        if (pods >= nodes * BenchCompareRollout.PODS_PER_NODE) {
            throw new UserError(pods + " pods need at least --nodes " + (pods / BenchCompareRollout.PODS_PER_NODE + 1));
        }
        return Stream.concat(UpgradeLoad.CLUSTER_FLAGS.stream(), Stream.of("--nodes=" + nodes, "--wait=30m")).toList();
    }

    private void runOnNewCluster(List<String> flags, Map<String, String> settings, Session session, Undo undo)
            throws IOException, InterruptedException {
        settings.put(Settings.KEEP, "true"); // The cluster is deleted with its data.
        Path directory = Files.createTempDirectory("myriad-bench");
        undo.add(() -> ClusterDirectory.delete(directory));
        BenchCluster own = new BenchCluster(myriad, directory, session);
        boolean keepLogs = true;
        try {
            Path kubeconfig = session.progress().step("Starting Myriad", _ -> own.create(flags, undo));
            start(kubeconfig, own.clusters(), settings, session, undo);
            keepLogs = Boolean.parseBoolean(settings.get(Settings.KILL)); // its failed requests do not fail the run
        } finally {
            if (keepLogs) {
                undo.add(() -> keepLogs(own.clusters(), session));
            }
        }
    }

    /** A failure here must not prevent the deletion of the cluster. */
    private static void keepLogs(Clusters clusters, Session session) {
        try {
            for (String name : clusters.names()) {
                Path kept = Files.createTempDirectory("myriad-bench-logs");
                try (Stream<Path> logs = Files.list(clusters.directory(name).logs())) {
                    for (Path log : logs.toList()) {
                        Files.copy(log, kept.resolve(log.getFileName()));
                    }
                }
                session.progress().line("The cluster's logs are kept in " + kept);
            }
        } catch (IOException e) {
            session.progress().line("Cannot keep the cluster's logs: " + e.getMessage());
        }
    }

    private static void start(Path kubeconfig, Clusters clusters, Map<String, String> settings, Session session,
            Undo undo) throws IOException, InterruptedException {
        settings.put(Settings.KUBECONFIG, kubeconfig.toString());
        settings.put(Settings.HOME, clusters.home().toString());
        settings.put(Settings.BUILD, session.java().get().build().toString());
        BenchCommand.addClusters(settings, clusters);
        BenchCommand.start(Load.UPGRADE, settings, session, undo);
    }
}
