package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.load.Bench;
import io.myriad.bench.peer.KwokCluster;
import io.myriad.bench.rollout.RolloutComparison;
import io.myriad.bench.rollout.RolloutComparison.Side;
import io.myriad.bench.rollout.Shape;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/**
 * {@code bench compare rollout}: runs the load on whole clusters of Myriad and of kwokctl. Each run has a new cluster, and
 * only one exists at a time, because an idle cluster with many nodes also uses CPU time.
 */
final class BenchCompareRollout {
    /** An odd number, so that the medians of a time and of its rate belong to the same run. */
    static final String DEFAULT_ROUNDS = "3";
    /** The flags of {@code bench compare} that other loads do not have. */
    static final List<String> OWN_FLAGS = Stream.concat(Load.ROLLOUT.defaults().keySet().stream().map(LoadOption::flag),
            Stream.of(Shape.FLAG, BenchCommands.SKIP_UPDATE, BenchCommands.SEPARATE, BenchCommands.CHART)).toList();

    static final int PODS_PER_NODE = 110;
    private static final Map<String, String> NODE_RESOURCES = Map.of("cpu", "32", "memory", "256Gi", "pods",
            Integer.toString(PODS_PER_NODE));

    private final CommandRunner myriad;
    private final ParseResult arguments;
    private final Session session;
    private final Map<String, String> settings;
    private final int nodes;
    private final long pods;

    BenchCompareRollout(CommandRunner myriad, ParseResult arguments, Session session) {
        this.myriad = myriad;
        this.arguments = arguments;
        this.session = session;
        this.settings = BenchCommand.settings(Load.ROLLOUT, arguments);
        this.nodes = Math.toIntExact(value(Load.COMPARE, LoadOption.NODES));
        this.pods = value(Load.ROLLOUT, LoadOption.DEPLOYMENTS) * value(Load.ROLLOUT, LoadOption.REPLICAS);
    }

    private long value(Load load, LoadOption option) {
        return option.parse(arguments.matchedOptionValue(option.flag(), load.defaults().getOrDefault(option, "")));
    }

    void run() throws IOException, InterruptedException {
        validate();
        Optional<Path> chart = Arguments.file(arguments, BenchCommands.CHART);
        chart.ifPresent(BenchCompareRollout::requireWritable);
        RolloutComparison comparison = new RolloutComparison(pods, nodes);
        try {
            compare(comparison);
        } finally {
            if (comparison.hasRuns()) { // A cluster that fails does not cost the results of the runs before it.
                session.terminal().out()
                        .print(comparison.text(Arguments.output(arguments) == Arguments.OutputFormat.json));
            }
        }
        if (chart.isPresent()) {
            Files.writeString(chart.get(), comparison.chart(BenchCommand.shape(arguments)));
        }
        if (!comparison.isMet()) {
            throw new ProgramFailure(Bench.MISSED);
        }
    }

    private void validate() {
        for (LoadOption option : Load.COMPARE.defaults().keySet()) {
            if (option != LoadOption.NODES && option != LoadOption.ROUNDS
                    && arguments.hasMatchedOption(option.flag())) {
                throw new UserError(option.flag()
                        + " does not apply to 'rollout', whose size is set by --deployments, --replicas and --nodes");
            }
        }
        if (arguments.hasMatchedOption(Arguments.KUBECONFIG)) {
            throw new UserError("'rollout' is compared on new clusters. For an existing one: "
                    + "myriad bench rollout --kubeconfig FILE");
        }
        if (pods > (long) nodes * PODS_PER_NODE) {
            throw new UserError(pods + " pods need at least --nodes " + Math.ceilDiv(pods, PODS_PER_NODE));
        }
    }

    private static void requireWritable(Path file) {
        Path directory = file.toAbsolutePath().resolveSibling(".");
        if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : directory)) {
            throw new UserError(BenchCommands.CHART + ": cannot write " + file);
        }
    }

    private void compare(RolloutComparison comparison) throws IOException, InterruptedException {
        long rounds = LoadOption.ROUNDS.parse(arguments.matchedOptionValue(LoadOption.ROUNDS.flag(), DEFAULT_ROUNDS));
        Map<String, Path> programs = new HashMap<>();
        KwokCluster.PROGRAMS.forEach(name -> programs.put(name, BenchCommand.program(arguments, "--" + name, session)));
        BenchCommand.addKubectlIfAny(settings, arguments, session);
        Path root = Files.createTempDirectory("myriad-bench");
        Path result = root.resolve("result.json");
        settings.put(Settings.RESULT, result.toString());
        settings.put(Settings.KEEP, "true"); // The clusters are deleted with their data.
        settings.put(LoadOption.NODES.key(), Integer.toString(nodes));
        try (Undo undo = new Undo()) {
            undo.add(() -> ClusterDirectory.delete(root));
            List<Side> order = List.of(Side.values());
            for (long round = 1; round <= rounds; round++) {
                session.progress().line("Round " + round + " of " + rounds);
                for (Side side : round % 2 == 1 ? order : order.reversed()) {
                    switch (side) {
                        case MYRIAD -> runOnMyriad(root, undo);
                        case UPSTREAM -> runOnKwok(root.resolve("kwok"), programs, undo);
                    }
                    comparison.add(side, result);
                }
            }
        }
    }

    private void runOnMyriad(Path directory, Undo undo) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(List.of("--nodes=" + nodes, "--wait=30m"));
        NODE_RESOURCES.forEach((name, quantity) -> flags.add("--node-" + name + "=" + quantity));
        if (Arguments.isSet(arguments, BenchCommands.SEPARATE)) {
            flags.add(BenchCommands.SEPARATE);
        }
        BenchCluster cluster = new BenchCluster(myriad, directory, session);
        Path kubeconfig = session.progress().step("Starting Myriad", step -> cluster.create(flags, undo));
        Map<String, String> own = new HashMap<>(settings);
        BenchCommand.addClusters(own, cluster.clusters());
        runLoad(kubeconfig, own, undo);
        cluster.delete();
    }

    private void runOnKwok(Path directory, Map<String, Path> programs, Undo undo)
            throws IOException, InterruptedException {
        KwokCluster cluster = new KwokCluster(directory, programs, session.random());
        undo.add(cluster::close);
        Path kubeconfig = session.progress().step("Starting Kubernetes with kwokctl", step -> {
            cluster.start(nodes, NODE_RESOURCES);
            return cluster.kubeconfig();
        });
        Map<String, String> own = new HashMap<>(settings);
        BenchCommand.addProcesses(own, cluster.url(), cluster.processes());
        runLoad(kubeconfig, own, undo);
        cluster.close();
        ClusterDirectory.delete(directory);
    }

    private void runLoad(Path kubeconfig, Map<String, String> own, Undo undo) throws IOException, InterruptedException {
        own.put(Settings.KUBECONFIG, kubeconfig.toString());
        BenchCommand.start(Load.ROLLOUT, own, session, undo);
    }
}
