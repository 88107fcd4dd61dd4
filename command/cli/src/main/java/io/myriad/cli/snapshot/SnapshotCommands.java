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
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.group;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.positional;

/** {@code snapshot save}, {@code snapshot restore} and {@code snapshot status}. */
public final class SnapshotCommands {
    private static final String INCLUDE_KEYS = "--include-encryption-keys";

    private SnapshotCommands() {}

    public static CommandSpec spec() {
        return group("snapshot", "Save, schedule, restore or inspect a snapshot of a cluster's data and keys.")
                .addSubcommand("save", InstallationOptions
                        .addTo(command(SnapshotCommands::save, "Save a snapshot while the cluster is running."))
                        .addPositional(
                                positional("FILE", "the archive to write; it has every Secret and the keys of the CAs"))
                        .addOption(ScheduleCommands.recipientOption())
                        .addOption(flag(INCLUDE_KEYS,
                                "put the keys for encryption at rest into an unencrypted archive too"))
                        .addOption(outputOption()))
                .addSubcommand("schedule", ScheduleCommands.localSpec())
                .addSubcommand("run-schedule", ScheduleCommands.workerSpec())
                .addSubcommand("restore", SourceOptions.addTo(InstallationOptions
                        .addTo(command(SnapshotCommands::restore,
                                "Replace the data of a running cluster with a snapshot. Later changes are lost.")))
                        .addPositional(positional("FILE", "the snapshot"))
                        .addOption(InstallationOptions.waitOption()))
                .addSubcommand("status", command(SnapshotCommands::status, "Verify a snapshot and describe it.")
                        .addPositional(positional("FILE", "the snapshot")).addOption(SourceOptions.identityOption())
                        .addOption(outputOption()));
    }

    private static void save(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path file = Path.of(Arguments.argument(arguments));
        Backup.Options options = new Backup.Options(ScheduleCommands.recipients(arguments),
                Arguments.isSet(arguments, INCLUDE_KEYS), false);
        try (Installation installation = InstallationOptions.open(arguments, session)) {
            print(new Backup(installation, options, session.progress(), Version.number(), session.clock()).save(file),
                    file, arguments, session);
        }
    }

    private static void restore(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Duration limit = InstallationOptions.waitLimit(arguments);
        SourceOptions options = SourceOptions.read(arguments);
        try (SnapshotFile snapshot = options.open(Path.of(Arguments.argument(arguments)));
                Clusters.Lock _ = InstallationOptions.lock(arguments, session);
                Installation installation = InstallationOptions.open(arguments, session)) {
            String keys = new Restore(installation, snapshot, options, session, session.random().nextLong() | 1, limit)
                    .run();
            session.progress().line(
                    "Restored " + installation.description() + " to " + snapshot.manifest().created() + "." + keys);
            if (InstallationOptions.isLocal(arguments)) {
                RestoredNodes.report(
                        session.clusters().load(Arguments.clusterNameQuietly(arguments, session)).cluster(),
                        session.progress());
            }
        }
    }

    private static void status(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Path file = Path.of(Arguments.argument(arguments));
        try (SnapshotFile snapshot = SnapshotFile.open(file, Arguments.file(arguments, SourceOptions.IDENTITY),
                Version.number())) {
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
