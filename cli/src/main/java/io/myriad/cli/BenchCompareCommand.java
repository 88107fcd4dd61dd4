package io.myriad.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import picocli.CommandLine.ParseResult;

import io.myriad.cli.bench.Load;
import io.myriad.cli.bench.Settings;
import io.myriad.cli.cluster.ClusterDirectory;
import io.myriad.cli.cluster.JavaCommand;
import io.myriad.cli.cluster.UpstreamServer;
import io.myriad.cli.error.UserError;
import io.myriad.cli.terminal.Progress;
import io.myriad.cli.terminal.Terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * {@code bench compare}: starts upstream's etcd and kube-apiserver, and a Myriad cluster unless one is given, and
 * removes both at the end.
 */
final class BenchCompareCommand implements Action {
    /** With fewer nodes, the services' JVMs are tuned for startup time rather than throughput. */
    private static final String NODES = Integer.toString(JavaCommand.SMALL_CLUSTER_NODES + 1);

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Map<String, String> settings = BenchCommand.settings(Load.COMPARE, arguments);
        List<Load> loads = loads(arguments);
        settings.put(Settings.LOADS, loads.stream().map(Load::name).collect(Collectors.joining(",")));
        if (loads.contains(Load.KUBECTL)) {
            settings.put(Settings.KUBECTL, BenchCommand.program(arguments, Commands.KUBECTL, session).toString());
        }
        Path etcd = BenchCommand.program(arguments, Commands.ETCD, session);
        Path apiserver = BenchCommand.program(arguments, Commands.KUBE_APISERVER, session);
        Optional<Path> cluster = Commands.file(arguments, Commands.KUBECONFIG);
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
            settings.put(Settings.KUBECONFIG, cluster.isPresent()
                    ? cluster.get().toAbsolutePath().toString()
                    : progress.step("Starting Myriad", step -> create(directory, session, undo)).toString());
            BenchCommand.start(Load.COMPARE, settings, session, undo);
        }
    }

    /** Returns the named loads or, by default, all that need no additional program. */
    private static List<Load> loads(ParseResult arguments) {
        List<String> names = arguments.matchedPositionalValue(0, List.of());
        List<Load> loads = names.isEmpty()
                ? Load.OF_API_SERVERS.stream().filter(load -> load != Load.KUBECTL).toList()
                : Load.OF_API_SERVERS.stream().filter(load -> names.contains(load.key())).toList();
        if (!names.isEmpty() && loads.size() < Set.copyOf(names).size()) {
            throw new UserError("loads that can be compared: "
                    + Load.OF_API_SERVERS.stream().map(Load::key).collect(Collectors.joining(", ")));
        }
        return loads;
    }

    /**
     * Creates a cluster with only a store, an API server and enough nodes to count as large. Returns its kubeconfig.
     */
    private static Path create(Path directory, Session session, Undo undo) {
        Map<String, String> environment = new HashMap<>(session.environment());
        environment.keySet().removeIf(variable -> variable.startsWith("MYRIAD_"));
        Path kubeconfig = directory.resolve("kubeconfig");
        environment.put("MYRIAD_HOME", directory.resolve("home").toString());
        environment.put("KUBECONFIG", kubeconfig.toString());
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream silent = new PrintStream(output, true, UTF_8);
        Session own = new Session(new Terminal(silent, silent, false, false), environment, session.java(),
                session.clock(), session.random());
        undo.add(() -> Myriad.run(own, "delete", "cluster", "--all"));
        if (Myriad.run(own, "create", "cluster", "--nodes", NODES, "--controllers", "0", "--schedulers", "0",
                "--wait", "5m") != 0) {
            throw new UserError("Myriad did not start:\n" + output.toString(UTF_8));
        }
        return kubeconfig;
    }
}
