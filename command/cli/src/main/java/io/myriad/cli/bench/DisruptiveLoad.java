package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.Settings;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** Runs a load that restarts processes. It uses a new cluster unless the user names one. */
record DisruptiveLoad(CommandRunner myriad, Load load) {
    /** @param flags the flags of {@code create cluster} for a new cluster */
    void run(ParseResult arguments, Supplier<List<String>> flags, Map<String, String> settings, Session session)
            throws IOException, InterruptedException {
        Optional<Path> kubeconfig = Arguments.file(arguments, Arguments.KUBECONFIG);
        try (Undo undo = new Undo()) {
            if (kubeconfig.isEmpty()) {
                runOnNewCluster(flags.get(), settings, session, undo);
            } else if (Files.exists(kubeconfig.get())) {
                start(kubeconfig.get(), session.clusters(), settings, session, undo);
            } else {
                throw new UserError(kubeconfig.get() + " does not exist. Omit --kubeconfig to use a new cluster");
            }
        }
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

    private void start(Path kubeconfig, Clusters clusters, Map<String, String> settings, Session session,
            Undo undo) throws IOException, InterruptedException {
        settings.put(Settings.KUBECONFIG, kubeconfig.toString());
        settings.put(Settings.HOME, clusters.home().toString());
        settings.put(Settings.BUILD, session.java().get().build().toString());
        BenchCommand.addClusters(settings, clusters);
        BenchCommand.start(load, settings, session, undo);
    }
}
