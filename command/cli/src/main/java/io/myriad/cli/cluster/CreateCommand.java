package io.myriad.cli.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.snapshot.Clone;
import io.myriad.cli.snapshot.SnapshotFile;
import io.myriad.cli.snapshot.SourceOptions;
import io.myriad.control.kubeconfig.KubeConfigEditor;
import io.myriad.files.FileErrors;
import io.myriad.importer.launch.ImportProcess;
import io.myriad.importer.launch.ImportReport;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.ClusterState;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.LocalAddress;
import io.myriad.local.cluster.Upgrade;
import io.myriad.local.kubeconfig.KubeconfigFile;
import io.myriad.local.lifecycle.Lifecycle;
import io.myriad.local.lifecycle.ServiceCheck;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.ConfigFile;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.local.settings.Setting;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.text;
import static io.myriad.cli.command.CommandSpecs.updatedKubeconfig;

/** {@code create cluster}. If it fails or is interrupted, everything it has created is removed. */
public final class CreateCommand implements Action {
    private static final String CONFIG = "--config";
    private static final String FROM_SNAPSHOT = "--from-snapshot";
    private static final String CONNECT = "--connect";

    /** A copy has the Nodes of its source, and those of pools only on request. */
    private static final ConfigFile IMPORT_DEFAULTS = new ConfigFile(Map.of(Setting.NODES, "0", Setting.WAIT, "10m"),
            ExtraFlags.NONE);

    public static CommandSpec spec() {
        CommandSpec spec = command(new CreateCommand(), "Create a cluster and start it.");
        for (Setting setting : Setting.values()) {
            OptionSpec.Builder option = OptionSpec.builder(setting.flag()).type(String.class)
                    .paramLabel(setting.placeholder())
                    .description(
                            setting.description() + " ("
                                    + (setting.defaultValue().isEmpty() ? "" : setting.defaultValue() + "; ")
                                    + setting.variable() + ")");
            spec.addOption(setting.isSwitch()
                    ? option.arity("0..1").fallbackValue("true").build()
                    : option.build());
        }
        PoolOptions.addTo(spec);
        ServiceFlagOptions.addTo(spec);
        spec.addOption(OptionSpec.builder(CONFIG).type(Path.class).paramLabel("FILE")
                .description(
                        "a YAML file with these settings: 'apiVersion: config.myriad.io/v1alpha1', 'kind: Cluster', the names of the options that have a variable as keys, 'pools' as a list, and 'extraFlags' by service. Flags override variables, and variables override the file")
                .build());
        spec.addOption(OptionSpec.builder(FROM_SNAPSHOT).type(Path.class).paramLabel("FILE")
                .description("start with the data and settings of a snapshot; other settings override its own")
                .build());
        SourceOptions.addTo(spec).addOption(CommandSpecs.flag(CONNECT,
                "let the clone of a snapshot contact the original's webhooks, extension servers and real nodes"));
        spec.addOption(text(Arguments.FROM, "SOURCE",
                "start as a copy of another cluster, without its secrets: a kubeconfig context, a YAML or JSON dump, or an etcd snapshot"));
        return spec.addOption(updatedKubeconfig());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Arguments.refuseBoth(Arguments.FROM, FROM_SNAPSHOT, arguments);
        Optional<Path> file = Arguments.file(arguments, FROM_SNAPSHOT);
        if (file.isEmpty()) {
            Stream.concat(SourceOptions.NAMES.stream(), Stream.of(CONNECT)).filter(arguments::hasMatchedOption)
                    .findFirst().ifPresent(option -> {
                        throw new UserError(option + " needs " + FROM_SNAPSHOT);
                    });
            create(arguments, session, Optional.empty());
            return;
        }
        SourceOptions options = SourceOptions.read(arguments);
        try (SnapshotFile snapshot = options.open(file.get())) {
            create(arguments, session, Optional.of(new Clone(snapshot, options, Arguments.isSet(arguments, CONNECT))));
        }
    }

    private static void create(ParseResult arguments, Session session, Optional<Clone> clone)
            throws IOException, InterruptedException {
        Optional<ImportSource> source = arguments.hasMatchedOption(Arguments.FROM)
                ? Optional.of(Arguments.importSource(arguments, session))
                : Optional.empty();
        ClusterSettings settings = ClusterSettings.resolve(settingFlags(arguments), session.environment(),
                Arguments.file(arguments, CONFIG),
                clone.map(present -> present.settings(session.clusters()))
                        .orElse(source.isPresent() ? IMPORT_DEFAULTS : ConfigFile.NONE),
                PoolOptions.read(arguments))
                .with(ServiceFlagOptions.read(arguments));
        clone.ifPresent(present -> Upgrade.require("the snapshot", present.snapshot().kubernetesVersion(),
                settings.version().orElseThrow()));
        Path kubeconfig = session.kubeconfig(Arguments.file(arguments, Arguments.KUBECONFIG));
        Clusters clusters = session.clusters();
        try (Clusters.Lock lock = clusters.lock(settings.name())) {
            clusters.requireFree(settings.name());
            clusters.requireSpace();
            check(kubeconfig);
            LocalAddress.require(settings.listen());
            ClusterState state = clusters.create(settings, kubeconfig, session.random());
            Progress progress = session.progress();
            Lifecycle lifecycle = new Lifecycle(session, state);
            boolean created = false;
            try {
                if (clone.isPresent()) {
                    clone.get().prepareDecryption(state.cluster(), session);
                    clone.get().extract(state.cluster().directory(), settings.size().stores(), progress);
                }
                ServiceCheck.runForNew(session, state.cluster(), settings);
                progress.line("Creating cluster \"" + settings.name() + "\" ...");
                NodePools pools = settings.size().pools();
                if (!pools.others().isEmpty() && !PoolOptions.read(arguments).isEmpty()) {
                    progress.line("The flags for nodes apply only to the pool default, which has "
                            + Lifecycle.nodes(pools.defaultPool().count())
                            + ". The other pools keep their definitions.");
                }
                if (source.isPresent()) {
                    ClusterDirectory directory = state.cluster().directory();
                    ImportReport report = ImportProcess.run(source.get(), directory, session.java().get(),
                            session.terminal());
                    progress.line(report.text() + "The full list is in " + directory.importReport() + "\n");
                    KubernetesVersion version = settings.version().orElse(report.sourceVersion().nearest());
                    progress.line(report.sourceVersion().describeCopy(version));
                    state = state.with(state.cluster().with(version));
                    state.write();
                    ServiceCheck.runForNew(session, state.cluster(), settings);
                    lifecycle = new Lifecycle(session, state);
                }
                lifecycle.start(settings.waitLimit(), clone.isPresent());
                if (clone.isPresent() || source.isPresent()) {
                    lifecycle.releaseInitialSnapshot();
                }
                if (clone.isPresent()) {
                    clone.get().finish(state.cluster());
                }
                state.cluster().directory().finish();
                created = true;
            } finally {
                if (!created) {
                    rollBack(lifecycle);
                }
            }
            progress.line(lifecycle.contextMessage() + " You can now use your cluster with:\n");
            String context = " --context " + state.cluster().contextName();
            progress.line("    kubectl get nodes" + context);
            if (source.isPresent()) {
                progress.line("    myriad explain pending --name " + settings.name());
                progress.line("    myriad what-if --name " + settings.name() + " --lose NODE");
            } else if (settings.taint()) {
                progress.line("    myriad token create --print-join-command --name " + settings.name());
            } else {
                progress.line("    kubectl create deployment web --image=nginx --replicas=3" + context);
                progress.line("    kubectl get pods -o wide" + context);
            }
            if (!settings.name().equals(Setting.NAME.defaultValue())
                    && !settings.name().equals(session.environment().get(Setting.NAME.variable()))) {
                progress.line("\nOther myriad commands need " + Arguments.NAME + " " + settings.name() + ", or "
                        + Setting.NAME.variable() + "=" + settings.name() + ", to act on this cluster.");
            }
            if (!session.isOnPath("kubectl")) {
                progress.line(
                        "\nkubectl was not found on the PATH. To install it, see https://kubernetes.io/docs/tasks/tools/");
            }
        }
    }

    /** Checks that the kubeconfig can be updated, so that the command fails before it starts anything. */
    private static void check(Path kubeconfig) {
        try {
            new KubeconfigFile(kubeconfig).check();
        } catch (KubeConfigEditor.NotEditableException e) {
            throw new UserError(FileErrors.describe(e), e);
        } catch (IOException e) {
            String reason = FileErrors.describe(e);
            throw new UserError("cannot update the kubeconfig: "
                    + (reason.startsWith("/") ? reason : kubeconfig + ": " + reason)
                    + ". Use another file with --kubeconfig FILE", e);
        }
    }

    private static void rollBack(Lifecycle lifecycle) {
        Thread.interrupted(); // Clear the interrupt, which would abort the cleanup too.
        try {
            lifecycle.deleteQuietly(Optional.empty());
        } catch (IOException e) {
            throw new UserError("cannot clean up the unfinished cluster: " + FileErrors.describe(e)
                    + "; try: myriad delete cluster --name " + lifecycle.clusterName(), e);
        }
    }

    /** Returns the cluster settings that were given as flags. */
    private static Map<Setting, String> settingFlags(ParseResult arguments) {
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            if (arguments.hasMatchedOption(setting.flag())) {
                flags.put(setting, arguments.matchedOptionValue(setting.flag(), setting.defaultValue()));
            }
        }
        return flags;
    }
}
