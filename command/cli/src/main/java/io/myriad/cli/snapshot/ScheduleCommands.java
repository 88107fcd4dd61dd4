package io.myriad.cli.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.archive.Age;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.installation.Installation.Instance;
import io.myriad.cli.installation.LocalInstallation;
import io.myriad.control.client.ApiClient;
import io.myriad.files.TextFile;
import io.myriad.local.cluster.AdminClients;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.Pki;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.cluster.ServiceRange;
import io.myriad.local.lifecycle.Launcher;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Durations;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.flag;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.positional;
import static io.myriad.cli.command.CommandSpecs.repeated;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code snapshot schedule} for local clusters, and the hidden command of the process that follows a schedule. */
final class ScheduleCommands {
    private static final String EVERY = "--every";
    private static final String KEEP = "--keep";
    private static final String RECIPIENT = "--recipient";
    private static final String OFF = "--off";
    private static final String CLUSTER_DIRECTORY = "--cluster-directory";
    private static final String PKI = "--pki";
    private static final String STORES = "--stores";
    private static final String SERVICE_CIDR = "--service-cidr";
    private static final String DEFAULT_INTERVAL = "6h";
    private static final String DEFAULT_KEEP = "12";
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_INTERVAL = Duration.ofDays(365);

    private ScheduleCommands() {}

    static OptionSpec recipientOption() {
        return repeated(RECIPIENT, "KEY", "encrypt the archive for this public key, as 'age-keygen -y' prints it");
    }

    static List<String> recipients(ParseResult arguments) {
        List<String> recipients = arguments.<List<String>>matchedOptionValue(RECIPIENT, List.of()).stream()
                .flatMap(list -> Stream.of(list.split(","))).map(String::strip).filter(key -> !key.isEmpty()).toList();
        Age.check(recipients);
        return recipients;
    }

    private static CommandSpec withSchedule(CommandSpec spec) {
        return spec.addPositional(positional("DIR", "the directory for the archives").toBuilder().arity("0..1")
                .required(false).build())
                .addOption(text(EVERY, "DURATION", "the time between two snapshots (" + DEFAULT_INTERVAL + ")"))
                .addOption(text(KEEP, "N", "the number of snapshots to keep (" + DEFAULT_KEEP + ")"))
                .addOption(recipientOption());
    }

    static CommandSpec localSpec() {
        return withSchedule(named(command(ScheduleCommands::schedule,
                "Save snapshots of a local cluster regularly while it runs. Compose and the chart do so by default.")))
                .addOption(flag(OFF, "end the schedule, and keep the archives"));
    }

    static CommandSpec workerSpec() {
        CommandSpec spec = withSchedule(command(ScheduleCommands::work, "Follow a schedule of snapshots."))
                .addOption(
                        text(CLUSTER_DIRECTORY, "DIR", "a local cluster; the other flags describe one in containers"))
                .addOption(text(Arguments.NAME, "NAME", "the name in the archives' file names"))
                .addOption(text(PKI, "DIR", "the directory with the keys"))
                .addOption(text(STORES, "URL,URL", "the store members"))
                .addOption(text(Arguments.SERVER, "URL", "the API servers"))
                .addOption(text(SERVICE_CIDR, "CIDR", "the API servers' --service-cluster-ip-range"))
                .addOption(text(Setting.NODES.flag(), "N", "the number of nodes in the default pool"))
                .addOption(CommandSpecs.kubernetesVersion("the services' --emulated-version", "the latest"));
        spec.usageMessage().hidden(true);
        return spec;
    }

    private static BackupSchedule read(ParseResult arguments, String cluster, Session session) {
        String every = arguments.matchedOptionValue(EVERY, DEFAULT_INTERVAL);
        Duration interval = Durations.parse(every)
                .filter(time -> time.compareTo(MIN_INTERVAL) >= 0 && time.compareTo(MAX_INTERVAL) <= 0)
                .orElseThrow(() -> new UserError(EVERY + ": '" + every + "' is not valid: must be from 10s to 8760h"));
        String keep = arguments.matchedOptionValue(KEEP, DEFAULT_KEEP);
        if (!keep.matches("[1-9]\\d{0,3}")) {
            throw new UserError(KEEP + ": '" + keep + "' is not valid: must be a number from 1 to 9999");
        }
        return new BackupSchedule(
                new BackupDirectory(Path.of(Arguments.argument(arguments)).toAbsolutePath().normalize(), cluster),
                interval,
                Integer.parseInt(keep), recipients(arguments), session);
    }

    private static void schedule(ParseResult arguments, Session session) throws IOException {
        boolean off = Arguments.isSet(arguments, OFF);
        if (off == arguments.hasMatchedPositional(0)) {
            throw new UserError("name either a DIR for the archives, or " + OFF);
        }
        String name = Arguments.clusterName(arguments, session);
        try (Clusters.Lock _ = session.clusters().lock(name)) {
            ClusterState state = session.clusters().loadRunning(name);
            Cluster cluster = state.cluster();
            if (off) {
                Files.deleteIfExists(cluster.directory().backupSchedule());
            } else {
                write(read(arguments, name, session), cluster.directory());
            }
            new Launcher(session, state).restartBackups();
            if (off) {
                try (ApiClient client = AdminClients.of(cluster)) {
                    BackupSchedule.forget(client);
                }
            }
            session.progress().line(off
                    ? "Cluster '" + name + "' has no scheduled backups."
                    : "Scheduled the backups. '" + cluster.command("logs " + Cluster.BACKUP) + "' shows each one.");
        }
    }

    /** Writes the arguments in the syntax of picocli's argument files. */
    private static void write(BackupSchedule schedule, ClusterDirectory cluster) throws IOException {
        Path directory = schedule.backups().directory();
        if (directory.startsWith(cluster.root()) || !Files.isWritable(Files.createDirectories(directory))) {
            throw new UserError(directory + " must be a writable directory outside the cluster's own");
        }
        String quoted = directory.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        TextFile.replace(cluster.backupSchedule(),
                String.join("\n", "\"" + quoted + "\"", EVERY + "=" + schedule.interval().toSeconds() + "s",
                        KEEP + "=" + schedule.keep(), RECIPIENT + "=" + String.join(",", schedule.recipients()), ""));
    }

    private static void work(ParseResult arguments, Session session) throws InterruptedException {
        if (arguments.hasMatchedOption(CLUSTER_DIRECTORY)) {
            ClusterDirectory directory = new ClusterDirectory(
                    Path.of(arguments.matchedOptionValue(CLUSTER_DIRECTORY, "")));
            read(arguments, directory.name(), session)
                    .run(() -> new LocalInstallation(session, ClusterState.read(directory)));
            return;
        }
        List<Instance> instances = new ArrayList<>();
        for (String url : arguments.matchedOptionValue(STORES, "").split(",", -1)) {
            instances.add(new Instance(url, ServiceKind.STORE, List.of()));
        }
        instances.add(new Instance(arguments.matchedOptionValue(Arguments.SERVER, ""), ServiceKind.APISERVER,
                List.of("--" + ServiceRange.FLAG + "=" + arguments.matchedOptionValue(SERVICE_CIDR, ""),
                        "--" + ExtraFlags.EMULATED_VERSION + "="
                                + Arguments.kubernetesVersion(arguments).orElse(KubernetesVersion.LATEST))));
        instances.add(new Instance("", ServiceKind.HOLLOW_NODES,
                List.of("--nodes=" + arguments.matchedOptionValue(Setting.NODES.flag(), ""))));
        String name = arguments.matchedOptionValue(Arguments.NAME, Setting.NAME.defaultValue());
        MountedCluster cluster = new MountedCluster("cluster '" + name + "'",
                new Pki(Path.of(arguments.matchedOptionValue(PKI, ""))), instances);
        read(arguments, name, session).run(() -> cluster);
    }
}
