package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.Settings;
import io.myriad.bench.peer.UpstreamServer;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Progress;

/** Starts upstream's etcd and kube-apiserver, and a Myriad cluster unless one is given, for one run of a comparison. */
record ComparedServers(CommandRunner myriad, ParseResult arguments, Session session) {

    /** With fewer nodes, the services' JVMs are tuned for startup time rather than throughput. */
    private static final String NODES = Integer.toString(JavaCommand.SMALL_CLUSTER_NODES + 1);
    /** A cluster with only a store, an API server and enough nodes to count as large. */
    private static final List<String> CLUSTER_FLAGS = List.of("--nodes", NODES, "--controllers", "0", "--schedulers",
            "0", "--wait", "5m");

    /**
     * Runs the load generator, and then removes the servers.
     *
     * @param apiServerFlags further flags of both API servers, as {@code NAME=VALUE}
     */
    void run(Map<String, String> settings, List<String> apiServerFlags) throws IOException, InterruptedException {
        Path etcd = BenchCommand.program(arguments, BenchCommands.ETCD, session);
        Path apiserver = BenchCommand.program(arguments, BenchCommands.KUBE_APISERVER, session);
        Optional<Path> cluster = Arguments.file(arguments, Arguments.KUBECONFIG);
        Progress progress = session.progress();
        // A temporary cluster is deleted with its data; deleting the objects one by one would take minutes.
        settings.put(Settings.KEEP, Boolean.toString(cluster.isEmpty()));
        Path directory = Files.createTempDirectory("myriad-bench");
        try (Undo undo = new Undo()) {
            undo.add(() -> ClusterDirectory.delete(directory));
            UpstreamServer upstream = progress.step("Starting the real etcd and kube-apiserver", step -> {
                UpstreamServer server = new UpstreamServer(directory.resolve("upstream"), apiServerFlags);
                undo.add(server::close);
                server.start(etcd, apiserver, session.random(), session.clock());
                return server;
            });
            settings.put(Settings.PEER, upstream.kubeconfig().toString());
            BenchCommand.addProcesses(settings, upstream.url(), upstream.processes());
            if (cluster.isPresent()) {
                settings.put(Settings.KUBECONFIG, cluster.get().toAbsolutePath().toString());
                BenchCommand.addClusters(settings, session.clusters());
            } else {
                BenchCluster own = new BenchCluster(myriad, directory, session);
                settings.put(Settings.KUBECONFIG, progress
                        .step("Starting Myriad", step -> own.create(clusterFlags(apiServerFlags), undo)).toString());
                BenchCommand.addClusters(settings, own.clusters());
            }
            BenchCommand.start(Load.COMPARE, settings, session, undo);
        }
    }

    private List<String> clusterFlags(List<String> apiServerFlags) {
        List<String> flags = new ArrayList<>(CLUSTER_FLAGS);
        apiServerFlags.forEach(flag -> flags.add("--apiserver-flag=" + flag));
        if (Arguments.isSet(arguments, BenchCommands.SEPARATE)) {
            flags.add(BenchCommands.SEPARATE);
        }
        return flags;
    }
}
