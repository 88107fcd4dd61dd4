package io.myriad.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.analysis.NodeInfo;
import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.ClusterState;
import io.myriad.cli.cluster.Clusters;
import io.myriad.cli.cluster.Pki;
import io.myriad.cli.error.UserError;
import io.myriad.cli.imports.ImportProcess;
import io.myriad.cli.imports.ImportReport;
import io.myriad.cli.imports.ImportSource;
import io.myriad.cli.settings.ClusterSettings;
import io.myriad.cli.settings.PoolSettings;
import io.myriad.cli.settings.Setting;
import io.myriad.cli.terminal.Json;
import io.myriad.cli.whatif.Findings;
import io.myriad.cli.whatif.FindingsText;
import io.myriad.cli.whatif.HtmlReport;
import io.myriad.cli.whatif.Manifests;
import io.myriad.cli.whatif.Outcome;
import io.myriad.cli.whatif.Scenario;
import io.myriad.cli.whatif.Simulation;
import io.myriad.files.TextFile;
import io.myriad.model.pool.NodePool;

import static io.myriad.cli.CommandSpecs.command;
import static io.myriad.cli.CommandSpecs.named;
import static io.myriad.cli.CommandSpecs.outputOption;
import static io.myriad.cli.CommandSpecs.text;

/** {@code what-if}: runs a change on a copy of a cluster, which is deleted however the command ends. */
final class WhatIfCommand implements Action {
    private static final int PENDING_OR_BLOCKED = 2;
    private static final String LOSE = "--lose";
    private static final String REMOVE = "--remove";
    private static final String DRAIN = "--drain";
    private static final String ADD_NODES = "--add-nodes";
    private static final String APPLY = "--apply";
    private static final String POOL_LABEL = "--pool-label";
    private static final String FIT_POOL = "--fit-pool";
    private static final String REPORT = "--report";
    private static final String DEFAULT_WAIT = "10m";
    private static final String COPY_PREFIX = "what-if-";
    private static final Pattern POOL_AND_COUNT = Pattern.compile("([^=]+)=([1-9]\\d{0,4})");

    static CommandSpec spec() {
        return named(command(new WhatIfCommand(),
                "Simulate a change on a throwaway copy of a cluster. The exit code is 2 if pods stay pending or a drain is blocked."))
                .addOption(text(Commands.FROM, "SOURCE",
                        "a kubeconfig context, a dump or an etcd snapshot (the cluster of --name)"))
                .addOption(repeated(LOSE, "SELECTOR",
                        "nodes that become unreachable: a name, or labels such as zone=eu-1a or pool=old"))
                .addOption(repeated(REMOVE, "SELECTOR", "nodes that are deleted without a drain"))
                .addOption(repeated(DRAIN, "SELECTOR", "nodes that are drained within the disruption budgets"))
                .addOption(repeated(ADD_NODES, "POOL=N", "nodes that are added first"))
                .addOption(repeated(APPLY, "FILE", "manifests that are applied"))
                .addOption(text(Setting.SCHEDULING.flag(), "FILE", Setting.SCHEDULING.description()))
                .addOption(text(Setting.POOLS.flag(), "FILE",
                        "file of kind NodePools that defines pools for " + ADD_NODES))
                .addOption(
                        text(POOL_LABEL, "KEY", "the label that names a node's pool (those of the common providers)"))
                .addOption(repeated(FIT_POOL, "POOL",
                        "a pool to grow when counting the nodes that pending pods need (all)"))
                .addOption(text(Setting.WAIT.flag(), Setting.WAIT.placeholder(),
                        "the time limit of each step (" + DEFAULT_WAIT + ")"))
                .addOption(OptionSpec.builder(REPORT).type(Path.class).paramLabel("FILE")
                        .description("also write an HTML file with the findings, and the node map before and after")
                        .build())
                .addOption(Commands.sourceKubeconfig()).addOption(outputOption());
    }

    private static OptionSpec repeated(String name, String label, String description) {
        return OptionSpec.builder(name).type(List.class).auxiliaryTypes(String.class).arity("1").paramLabel(label)
                .description(description + "; can be repeated").build();
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Optional<Cluster> local = Commands.localUnless(Commands.FROM, arguments, session);
        ImportSource source = local.isEmpty()
                ? Commands.importSource(arguments, session)
                : new ImportSource.Live(local.get().contextName(),
                        List.of(local.get().directory().pki().kubeconfig(Pki.Identity.ADMIN)));
        Optional<Path> report = Commands.file(arguments, REPORT).map(Path::toAbsolutePath);
        if (report.isPresent()
                && (Files.isDirectory(report.get()) || !Files.isWritable(report.get().resolveSibling(".")))) {
            throw new UserError(REPORT + ": " + report.get() + " must be a file in a writable directory");
        }
        Outcome outcome = simulate(source, scenario(arguments, local), settings(arguments, local, session), session);
        Findings findings = outcome.findings();
        session.terminal().out().print(switch (Commands.output(arguments)) {
            case json -> Json.of(findings) + "\n";
            case text -> FindingsText.of(findings);
        });
        if (report.isPresent()) {
            TextFile.replace(report.get(),
                    HtmlReport.of(outcome, "myriad " + String.join(" ", arguments.originalArgs())), "rw-r--r--");
            session.progress().line("Wrote the report to " + report.get() + ".");
        }
        if (findings.hasPendingOrBlocked()) {
            throw new ProgramFailure(PENDING_OR_BLOCKED);
        }
    }

    private static Scenario scenario(ParseResult arguments, Optional<Cluster> local) throws IOException {
        Function<String, List<String>> values = option -> arguments.matchedOptionValue(option, List.<String>of());
        Map<String, Integer> addNodes = new LinkedHashMap<>();
        for (String value : values.apply(ADD_NODES)) {
            Matcher parts = POOL_AND_COUNT.matcher(value);
            if (!parts.matches()) {
                throw new UserError(
                        ADD_NODES + ": '" + value + "' must be a pool and 1 to 99999 nodes, such as general=10");
            }
            addNodes.merge(parts.group(1), Integer.valueOf(parts.group(2)), Integer::sum);
        }
        String file = arguments.matchedOptionValue(Setting.POOLS.flag(), "");
        List<NodePool> pools = file.isEmpty()
                ? local.stream().flatMap(cluster -> cluster.size().pools().others().stream())
                        .filter(pool -> pool.count() == 0).toList()
                : PoolSettings.read(Path.of(file)).pools().others();
        String label = arguments.matchedOptionValue(POOL_LABEL, "");
        return new Scenario(values.apply(LOSE), values.apply(REMOVE), values.apply(DRAIN), addNodes,
                Manifests.read(values.apply(APPLY).stream().map(Path::of).toList()), pools,
                label.isEmpty() ? NodeInfo.POOL_LABELS : List.of(label, NodePool.LABEL), values.apply(FIT_POOL));
    }

    private static ClusterSettings settings(ParseResult arguments, Optional<Cluster> local, Session session) {
        if (!Commands.waitLimit(arguments, DEFAULT_WAIT).isPositive()) {
            throw new UserError(Setting.WAIT.flag() + " must be positive");
        }
        String scheduling = local.map(cluster -> cluster.directory().scheduling()).filter(Files::exists)
                .map(Path::toString).orElse("");
        return ClusterSettings
                .resolve(Map.of(Setting.NAME, COPY_PREFIX + HexFormat.of().toHexDigits(session.random().nextInt()),
                        Setting.NODES, "0", Setting.WAIT,
                        arguments.matchedOptionValue(Setting.WAIT.flag(), DEFAULT_WAIT),
                        Setting.SCHEDULING, arguments.matchedOptionValue(Setting.SCHEDULING.flag(), scheduling)),
                        Map.of(), Optional.empty())
                .with(Simulation.FLAGS);
    }

    private static Outcome simulate(ImportSource source, Scenario scenario, ClusterSettings settings, Session session)
            throws IOException, InterruptedException {
        Clusters clusters = session.clusters();
        discardAbandonedCopies(clusters);
        try (Clusters.Lock _ = clusters.lock(settings.name()); Undo undo = new Undo()) {
            undo.add(() -> clusters.deleteLockFile(settings.name()));
            clusters.requireSpace();
            // The copy is never marked as finished, and its context stays out of the user's kubeconfig.
            ClusterState state = clusters.create(settings,
                    clusters.directory(settings.name()).root().resolve("kubeconfig"), session.random());
            Cluster copy = state.cluster();
            Lifecycle lifecycle = new Lifecycle(session, state);
            undo.add(() -> lifecycle.deleteQuietly(Optional.empty()));
            if (!settings.scheduling().isEmpty()) {
                CreateCommand.checkServices(settings, copy, session);
            }
            TextFile.replace(copy.directory().behavior(), Simulation.BEHAVIOR);
            ImportReport imported = ImportProcess.run(source, copy.directory(), session.java().get(),
                    session.terminal());
            session.progress().line(imported.text());
            lifecycle.start(settings.waitLimit(), false);
            try (Simulation simulation = new Simulation(copy, scenario, settings.waitLimit(), session.clock())) {
                Outcome outcome = simulation.run(imported, session.progress());
                session.progress().line("");
                return outcome;
            }
        }
    }

    /** Deletes the copies of commands that were killed. */
    private static void discardAbandonedCopies(Clusters clusters) throws IOException {
        for (String name : clusters.namesWithRemnants()) {
            if (name.startsWith(COPY_PREFIX)) {
                try (Clusters.Lock _ = clusters.lock(name)) {
                    if (clusters.directory(name).isRemnant()) {
                        clusters.discard(name);
                        clusters.deleteLockFile(name);
                    }
                } catch (UserError e) {
                    // Its command is still running.
                }
            }
        }
    }
}
