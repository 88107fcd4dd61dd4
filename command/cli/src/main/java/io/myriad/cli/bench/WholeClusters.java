package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.LoadResult;
import io.myriad.bench.Report;
import io.myriad.bench.Settings;
import io.myriad.bench.load.Bench;
import io.myriad.bench.peer.KwokCluster;
import io.myriad.bench.rollout.RolloutComparison.Side;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.lifecycle.Session;

/**
 * Runs a load on new clusters of Myriad and of kwokctl. Only one cluster exists at a time, because an idle cluster with
 * many nodes also uses CPU time.
 */
final class WholeClusters {
    static final int PODS_PER_NODE = 110;
    private static final Map<String, String> NODE_RESOURCES = Map.of("cpu", "32", "memory", "256Gi", "pods",
            Integer.toString(PODS_PER_NODE));

    private final CommandRunner myriad;
    private final ParseResult arguments;
    private final Session session;
    private final Load load;
    private final Map<String, String> settings;
    private final int nodes;
    private final Undo undo;
    private final Map<String, Path> programs = new HashMap<>();
    private final Path root;

    /** @param undo removes the clusters and their directory */
    WholeClusters(CommandRunner myriad, ParseResult arguments, Session session, Load load,
            Map<String, String> settings, int nodes, Undo undo) throws IOException {
        this.myriad = myriad;
        this.arguments = arguments;
        this.session = session;
        this.load = load;
        this.settings = settings;
        this.nodes = nodes;
        this.undo = undo;
        KwokCluster.PROGRAMS.forEach(name -> programs.put(name, BenchCommand.program(arguments, "--" + name, session)));
        Path directory = Files.createTempDirectory("myriad-bench");
        undo.add(() -> ClusterDirectory.delete(directory));
        this.root = directory;
    }

    /** Runs a load on one side. */
    interface Run {
        LoadResult on(Side side) throws IOException, InterruptedException;
    }

    /** Refuses the flags that need {@code --compare} without it, and {@code --kubeconfig} with it. */
    static void validate(ParseResult arguments, Stream<String> programs) {
        Arguments.refuseBoth(BenchCommands.COMPARE, Arguments.KUBECONFIG, arguments);
        programs.forEach(name -> BenchUpgradeCommand.require(arguments, BenchCommands.COMPARE, "--" + name));
    }

    /** Runs both sides, and prints their figures. Myriad's are printed even if the other cluster fails. */
    void compare(Run run) throws IOException, InterruptedException {
        LoadResult ours = run.on(Side.MYRIAD);
        Report report = ours.report();
        try {
            report = ours.beside(run.on(Side.UPSTREAM));
        } finally {
            session.terminal().out().print(report.text(Arguments.output(arguments) == Arguments.OutputFormat.json));
        }
        if (!report.isMet()) {
            throw new ProgramFailure(Bench.MISSED);
        }
    }

    /** Runs the load, and returns its {@link Settings#RESULT}. The next run overwrites that file. */
    Path run(Side side) throws IOException, InterruptedException {
        return run(side, settings);
    }

    /** Like {@link #run(Side)}, with other settings. */
    Path run(Side side, Map<String, String> given) throws IOException, InterruptedException {
        Path result = root.resolve("result.json");
        Map<String, String> own = new HashMap<>(given);
        own.put(Settings.RESULT, result.toString());
        own.put(Settings.KEEP, "true"); // The clusters are deleted with their data.
        own.put(LoadOption.NODES.key(), Integer.toString(nodes));
        switch (side) {
            case MYRIAD -> runOnMyriad(own);
            case UPSTREAM -> runOnKwok(own);
        }
        return result;
    }

    private void runOnMyriad(Map<String, String> own) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(List.of("--nodes=" + nodes, "--wait=30m"));
        NODE_RESOURCES.forEach((name, quantity) -> flags.add("--node-" + name + "=" + quantity));
        if (Arguments.isSet(arguments, BenchCommands.SEPARATE)) {
            flags.add(BenchCommands.SEPARATE);
        }
        BenchCluster cluster = new BenchCluster(myriad, root, session);
        Path kubeconfig = session.progress().step("Starting Myriad", _ -> cluster.create(flags, undo));
        BenchCommand.addClusters(own, cluster.clusters());
        runLoad(kubeconfig, own);
        cluster.delete();
    }

    private void runOnKwok(Map<String, String> own) throws IOException, InterruptedException {
        Path directory = root.resolve("kwok");
        KwokCluster cluster = new KwokCluster(directory, programs, session.random());
        undo.add(cluster::close);
        Path kubeconfig = session.progress().step("Starting Kubernetes with kwokctl", _ -> {
            cluster.start(nodes, NODE_RESOURCES);
            return cluster.kubeconfig();
        });
        BenchCommand.addProcesses(own, cluster.url(), cluster.processes());
        runLoad(kubeconfig, own);
        cluster.close();
        ClusterDirectory.delete(directory);
    }

    private void runLoad(Path kubeconfig, Map<String, String> own) throws IOException, InterruptedException {
        own.put(Settings.KUBECONFIG, kubeconfig.toString());
        BenchCommand.start(load, own, session, undo);
    }
}
