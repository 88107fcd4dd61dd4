package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.Version;
import io.myriad.cli.installation.Installation;
import io.myriad.cli.installation.InstallationOptions;
import io.myriad.files.ControlCharacters;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.Json;
import io.myriad.terminal.TextTable;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.positional;

/** {@code snapshot save}, {@code snapshot restore} and {@code snapshot status}. */
public final class SnapshotCommands {
    private SnapshotCommands() {}

    public static CommandSpec spec() {
        return group("snapshot", "Save, restore or inspect a snapshot of a cluster's data and keys.")
                .addSubcommand("save", InstallationOptions
                        .addTo(command(SnapshotCommands::save, "Save a snapshot while the cluster is running."))
                        .addPositional(positional("FILE", "the archive to write; it has every Secret and key"))
                        .addOption(outputOption()))
                .addSubcommand("restore", InstallationOptions
                        .addTo(command(SnapshotCommands::restore,
                                "Replace the data of a running cluster with a snapshot. Later changes are lost."))
                        .addPositional(positional("FILE", "the snapshot"))
                        .addOption(InstallationOptions.waitOption()))
                .addSubcommand("status", command(SnapshotCommands::status, "Verify a snapshot and describe it.")
                        .addPositional(positional("FILE", "the snapshot")).addOption(outputOption()));
    }

    private static void save(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path file = Path.of(Arguments.argument(arguments));
        try (Installation installation = InstallationOptions.open(arguments, session)) {
            print(new Backup(installation, session.progress(), Version.number(), session.clock()).save(file),
                    file, arguments, session);
        }
    }

    private static void restore(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Duration limit = InstallationOptions.waitLimit(arguments);
        try (SnapshotFile snapshot = SnapshotFile.open(Path.of(Arguments.argument(arguments)), Version.number());
                Clusters.Lock _ = InstallationOptions.lock(arguments, session);
                Installation installation = InstallationOptions.open(arguments, session)) {
            boolean newKeys = new Restore(installation, snapshot, session.progress(), session.random().nextLong() | 1,
                    limit, session.clusters().home().resolve("replaced-keys")).run();
            session.progress().line("Restored " + installation.description() + " to " + snapshot.manifest().created()
                    + "."
                    + (newKeys ? " It now has the snapshot's keys, so copies of its kubeconfig need renewing." : ""));
            if (InstallationOptions.isLocal(arguments)) {
                RestoredNodes.report(
                        session.clusters().load(Arguments.clusterNameQuietly(arguments, session)).cluster(),
                        session.progress());
            }
        }
    }

    private static void status(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path file = Path.of(Arguments.argument(arguments));
        try (SnapshotFile snapshot = SnapshotFile.open(file, Version.number())) {
            session.progress().step("Verifying " + file, step -> {
                snapshot.readData(step, (offset, chunk) -> {});
                return "";
            });
            print(snapshot.manifest(), file, arguments, session);
        }
    }

    private static void print(SnapshotManifest manifest, Path file, ParseResult arguments, Session session)
            throws IOException {
        long bytes = Files.size(file);
        if (Arguments.output(arguments) == Arguments.OutputFormat.json) {
            Map<String, Object> fields = manifest.fields();
            fields.put("bytes", bytes);
            session.terminal().out().println(Json.of(fields));
            return;
        }
        TextTable table = new TextTable("SOURCE", "CREATED", "VERSION", "REVISION", "KEYS", "SIZE");
        table.row(ControlCharacters.escape(manifest.source()), manifest.created().toString(),
                ControlCharacters.escape(manifest.version()), Long.toString(manifest.revision()),
                Long.toString(manifest.keys()), String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20)));
        session.terminal().out().print(table);
    }
}
