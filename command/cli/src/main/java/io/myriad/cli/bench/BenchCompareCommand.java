package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.peer.UpstreamServer;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/**
 * {@code bench compare}: starts upstream's etcd and kube-apiserver, and a Myriad cluster unless one is given, and
 * removes both at the end. {@link BenchCompareRollout} compares whole clusters.
 */
final class BenchCompareCommand implements Action {
    static final String CUSTOM_ROUNDS = "1";
    /** With fewer nodes, the services' JVMs are tuned for startup time rather than throughput. */
    private static final String NODES = Integer.toString(JavaCommand.SMALL_CLUSTER_NODES + 1);
    /** A cluster with only a store, an API server and enough nodes to count as large. */
    private static final List<String> CLUSTER_FLAGS = List.of("--nodes", NODES, "--controllers", "0", "--schedulers",
            "0", "--wait", "5m");

    private final CommandRunner myriad;

    BenchCompareCommand(CommandRunner myriad) {
        this.myriad = myriad;
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        List<String> names = arguments.matchedPositionalValue(0, List.of());
        boolean custom = names.equals(List.of(Load.CUSTOM.key()));
        if (!custom && arguments.hasMatchedOption(LoadOption.OBJECTS.flag())) {
            throw new UserError(LoadOption.OBJECTS.flag() + " applies only to: myriad bench compare custom");
        }
        if (names.equals(List.of(Load.ROLLOUT.key()))) {
            new BenchCompareRollout(myriad, arguments, session).run();
        } else if (custom) {
            compareApiServers(List.of(Load.CUSTOM), customSettings(arguments), arguments, session);
        } else {
            List<Load> loads = loads(names);
            rejectRolloutFlags(arguments, List.of());
            compareApiServers(loads, BenchCommand.settings(Load.COMPARE, arguments), arguments, session);
        }
    }

    private static Map<String, String> customSettings(ParseResult arguments) {
        rejectRolloutFlags(arguments, List.of(LoadOption.TIMEOUT.flag()));
        for (LoadOption option : Load.COMPARE.defaults().keySet()) {
            if (option != LoadOption.ROUNDS && arguments.hasMatchedOption(option.flag())) {
                throw new UserError(option.flag() + " does not apply to 'custom', whose size is set by --objects");
            }
        }
        Map<String, String> settings = BenchCommand.settings(Load.COMPARE, arguments);
        settings.putAll(BenchCommand.settings(Load.CUSTOM, arguments));
        settings.putIfAbsent(LoadOption.ROUNDS.key(), CUSTOM_ROUNDS);
        return settings;
    }

    private static void rejectRolloutFlags(ParseResult arguments, List<String> shared) {
        for (String flag : BenchCompareRollout.OWN_FLAGS) {
            if (arguments.hasMatchedOption(flag) && !shared.contains(flag)) {
                throw new UserError(flag + " applies only to: myriad bench compare rollout");
            }
        }
    }

    private void compareApiServers(List<Load> loads, Map<String, String> settings, ParseResult arguments,
            Session session) throws IOException, InterruptedException {
        settings.put(Settings.LOADS, loads.stream().map(Load::name).collect(Collectors.joining(",")));
        if (loads.contains(Load.KUBECTL)) {
            settings.put(Settings.KUBECTL, BenchCommand.program(arguments, BenchCommands.KUBECTL, session).toString());
        }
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
                UpstreamServer server = new UpstreamServer(directory.resolve("upstream"));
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
                settings.put(Settings.KUBECONFIG,
                        progress.step("Starting Myriad", step -> own.create(CLUSTER_FLAGS, undo)).toString());
                BenchCommand.addClusters(settings, own.clusters());
            }
            BenchCommand.start(Load.COMPARE, settings, session, undo);
        }
    }

    /** Returns the named loads or, by default, all that need no additional program. */
    private static List<Load> loads(List<String> names) {
        List<Load> loads = names.isEmpty()
                ? Load.OF_API_SERVERS.stream().filter(load -> load != Load.KUBECTL).toList()
                : Load.OF_API_SERVERS.stream().filter(load -> names.contains(load.key())).toList();
        if (!names.isEmpty() && loads.size() < Set.copyOf(names).size()) {
            throw new UserError("loads that can be compared: "
                    + Load.OF_API_SERVERS.stream().map(Load::key).collect(Collectors.joining(", "))
                    + "; or custom or rollout alone");
        }
        return loads;
    }
}
