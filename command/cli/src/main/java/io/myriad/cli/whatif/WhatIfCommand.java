package io.myriad.cli.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.command.ThrowawayCluster;
import io.myriad.files.TextFile;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Pki;
import io.myriad.local.lifecycle.ServiceCheck;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.PoolSettings;
import io.myriad.local.settings.Setting;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.model.pool.NodeSizes;
import io.myriad.terminal.UserError;
import io.myriad.whatif.launch.WhatIfRequest;
import io.myriad.whatif.launch.WhatIfResponse;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.outputOption;
import static io.myriad.cli.command.CommandSpecs.repeated;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code what-if}: runs its program in the directory of a copy, which is deleted however the command ends. */
public final class WhatIfCommand implements Action {
    private static final String LOSE = "--lose";
    private static final String REMOVE = "--remove";
    private static final String DRAIN = "--drain";
    private static final String ADD_NODES = "--add-nodes";
    private static final String APPLY = "--apply";
    private static final String UPGRADE = "--upgrade";
    private static final String SURGE = "--surge";
    private static final String MAX_UNAVAILABLE = "--max-unavailable";
    private static final String SURGE_ZONE = "--surge-zone";
    private static final String REPLACE_WITH = "--replace-with";
    private static final String LOSE_EACH = "--lose-each";
    private static final String ASSUME = "--assume";
    private static final String FAIL_ON = "--fail-on";
    private static final String POOL_LABEL = "--pool-label";
    private static final String FIT_POOL = "--fit-pool";
    private static final String REPORT = "--report";
    private static final String COPY_PREFIX = "what-if-";
    private static final Pattern POOL_AND_COUNT = Pattern.compile("([^=]+)=([1-9]\\d{0,4})");

    public static CommandSpec spec() {
        return named(command(new WhatIfCommand(), "Simulate a change on a throwaway copy of a cluster."
                + " The exit code is 0 if it is safe, 2 if there are problems, and 3 if the result is inconclusive."))
                .addOption(text(Arguments.FROM, "SOURCE",
                        "a kubeconfig context, a dump or an etcd snapshot (the cluster of --name)"))
                .addOption(repeated(LOSE, "SELECTOR",
                        "nodes that become unreachable: a name, or labels such as zone=eu-1a or pool=old"))
                .addOption(repeated(REMOVE, "SELECTOR", "nodes that are deleted without a drain"))
                .addOption(repeated(DRAIN, "SELECTOR",
                        "nodes that are drained within the disruption budgets, and switched off"))
                .addOption(repeated(ADD_NODES, "POOL=N", "nodes that are added first"))
                .addOption(repeated(APPLY, "FILE",
                        "manifests that are applied: a file, a directory, a kustomization, a chart, or - for standard input"))
                .addOption(repeated(UPGRADE, "SELECTOR", "nodes that are replaced in waves"))
                .addOption(text(SURGE, "N", "new nodes that are added before each wave: a number or a percentage (1)"))
                .addOption(
                        text(MAX_UNAVAILABLE, "N", "further nodes of a wave, which are replaced after their drain (0)"))
                .addOption(text(SURGE_ZONE, "ZONE",
                        "add the surge nodes once, in this zone, and remove them after the last wave"))
                .addOption(text(REPLACE_WITH, "POOL", "the pool of the upgrade's new nodes (that of each old node)"))
                .addOption(text(LOSE_EACH, "zone|node", "rank all zones or all nodes by the damage of losing them"))
                .addOption(repeated(ASSUME, "KIND[=NAME]",
                        "accept the unknowns of a kind that the report names, or only those of one webhook or object"))
                .addOption(text(FAIL_ON, "any|new", "new ignores the problems that existed before the change (any)"))
                .addOption(CommandSpecs.kubernetesVersion("the copy's version of Kubernetes",
                        "the nearest to its source's"))
                .addOption(text(Setting.SCHEDULING.flag(), "FILE", Setting.SCHEDULING.description()))
                .addOption(text(Setting.POOLS.flag(), "FILE",
                        "file of kind NodePools that defines pools for " + ADD_NODES + " and " + REPLACE_WITH))
                .addOption(
                        text(POOL_LABEL, "KEY", "the label that names a node's pool (those of the common providers)"))
                .addOption(repeated(FIT_POOL, "POOL",
                        "a pool to grow when counting the nodes that pending pods need (all)"))
                .addOption(text(Setting.WAIT.flag(), Setting.WAIT.placeholder(),
                        "the time limit of each step (" + Simulation.DEFAULT_WAIT + ")"))
                .addOption(OptionSpec.builder(REPORT).type(Path.class).paramLabel("FILE")
                        .description("also write an HTML file with the findings, and the node map before and after")
                        .build())
                .addOption(CommandSpecs.sourceKubeconfig()).addOption(outputOption());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        requireCompatibleFlags(arguments);
        Optional<Cluster> local = Arguments.localUnless(Arguments.FROM, arguments, session);
        ImportSource source = local.isEmpty()
                ? Arguments.importSource(arguments, session)
                : new ImportSource.Live(local.get().contextName(),
                        List.of(local.get().directory().pki().kubeconfig(Pki.Identity.ADMIN)));
        Optional<Path> report = Arguments.file(arguments, REPORT).map(file -> Arguments.writableFile(REPORT, file));
        String scheduling = local.map(cluster -> cluster.directory().scheduling()).filter(Files::exists)
                .map(Path::toString).orElse("");
        WhatIfResponse response = simulate(request(source, arguments, local, session),
                arguments.matchedOptionValue(Setting.SCHEDULING.flag(), scheduling), session);
        if (report.isPresent()) {
            TextFile.replace(report.get(), response.html(), "rw-r--r--");
            session.progress().line("Wrote the report to " + report.get() + ".");
        }
        Simulation.print(response, session);
    }

    private static void requireCompatibleFlags(ParseResult arguments) {
        for (String flag : List.of(SURGE, MAX_UNAVAILABLE, SURGE_ZONE, REPLACE_WITH)) {
            if (arguments.hasMatchedOption(flag) && !arguments.hasMatchedOption(UPGRADE)) {
                throw new UserError(flag + " requires " + UPGRADE);
            }
        }
        requireWithout(arguments, UPGRADE, DRAIN);
        requireWithout(arguments, LOSE_EACH, LOSE, REMOVE, DRAIN, ADD_NODES, APPLY, UPGRADE);
    }

    private static void requireWithout(ParseResult arguments, String flag, String... others) {
        for (String other : others) {
            if (arguments.hasMatchedOption(flag) && arguments.hasMatchedOption(other)) {
                throw new UserError(flag + " cannot be combined with " + other + "; run the command once for each");
            }
        }
    }

    /** Returns the value of a flag that has two, or an empty string. */
    private static String choice(ParseResult arguments, String flag, String one, String other) {
        String value = arguments.matchedOptionValue(flag, "");
        if (arguments.hasMatchedOption(flag) && !value.equals(one) && !value.equals(other)) {
            throw new UserError(flag + ": '" + value + "' must be " + one + " or " + other);
        }
        return value;
    }

    private static WhatIfRequest request(ImportSource source, ParseResult arguments, Optional<Cluster> local,
            Session session) {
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
        NodeSizes.warnings(pools, Map.of()).forEach(warning -> session.progress().line("Warning: " + warning));
        return new WhatIfRequest(source.arguments(), values.apply(LOSE), values.apply(REMOVE), values.apply(DRAIN),
                addNodes, values.apply(APPLY),
                new WhatIfRequest.Upgrade(values.apply(UPGRADE), arguments.matchedOptionValue(SURGE, "1"),
                        arguments.matchedOptionValue(MAX_UNAVAILABLE, "0"),
                        arguments.matchedOptionValue(SURGE_ZONE, ""), arguments.matchedOptionValue(REPLACE_WITH, "")),
                choice(arguments, LOSE_EACH, "zone", "node"),
                pools.isEmpty()
                        ? ""
                        : new NodePools(NodePool.ofDefault(0, ClusterSize.NODE_NAME_PREFIX), pools).fileText(),
                arguments.matchedOptionValue(POOL_LABEL, ""), values.apply(FIT_POOL), values.apply(ASSUME),
                choice(arguments, FAIL_ON, "any", "new").equals("new"), Simulation.limit(arguments).toMillis(),
                Arguments.output(arguments) == Arguments.OutputFormat.json,
                arguments.hasMatchedOption(REPORT) ? "myriad " + String.join(" ", arguments.originalArgs()) : "",
                Arguments.kubernetesVersion(arguments).map(KubernetesVersion::toString).orElse(""));
    }

    private static WhatIfResponse simulate(WhatIfRequest request, String scheduling, Session session)
            throws IOException, InterruptedException {
        return ThrowawayCluster.use(COPY_PREFIX, Map.of(Setting.NODES, "0", Setting.SCHEDULING, scheduling), session,
                (copy, settings) -> {
                    if (!settings.scheduling().isEmpty()) {
                        ServiceCheck.runForNew(session, copy, settings);
                    }
                    request.write(copy.directory());
                    return Simulation.run(List.of(copy.directory()), false, session);
                });
    }
}
