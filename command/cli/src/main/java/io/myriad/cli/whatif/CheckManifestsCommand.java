package io.myriad.cli.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.api.value.Names;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.cli.command.AcceptOption;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandSpecs;
import io.myriad.cli.command.ThrowawayCluster;
import io.myriad.importer.launch.ImportSource;
import io.myriad.local.lifecycle.Session;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;
import io.myriad.whatif.launch.ManifestCheckRequest;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.repeated;
import static io.myriad.cli.command.CommandSpecs.text;

/** {@code check manifests}: runs the program of {@code what-if} in the directories of two throwaway clusters. */
public final class CheckManifestsCommand implements Action {
    private static final String SINCE = "--since";
    private static final String OLD = "--old";
    private static final String CLUSTER = "--cluster";
    private static final String RELEASE = "--release";
    private static final String NAMESPACE = "--namespace";
    private static final String VALUES = "--values";
    private static final String SET = "--set";
    private static final String PULL_CHARTS = "--pull-charts";
    private static final String STANDARD_INPUT = "-";
    private static final int SMALL_TARGET_BYTES = 1 << 20;
    private static final List<String> FORMATS = Stream.of(ManifestCheckRequest.Format.values())
            .map(format -> format.name().toLowerCase(Locale.ROOT)).toList();

    public static CommandSpec spec() {
        return command(new CheckManifestsCommand(),
                "Install the old revision of manifests or a chart in a throwaway cluster, upgrade to the new one, and report what breaks."
                        + " The exit code is 0 if it is safe, 2 if there are problems, and 3 if the result is inconclusive.")
                .addPositional(PositionalParamSpec.builder().paramLabel("PATH").type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("0..*")
                        .description(
                                "a repository or directory, a file, a kustomization, a chart, or - for standard input")
                        .build())
                .addOption(text(SINCE, "REVISION", "the Git revision that has the old state of the same paths"))
                .addOption(repeated(OLD, "PATH", "the old state, instead of " + SINCE))
                .addOption(repeated(CLUSTER, "SOURCE",
                        "the target: a file of node pools, manifests, a dump or a kubeconfig context (three roomy nodes)"))
                .addOption(CommandSpecs.kubernetesVersion("the version of Kubernetes",
                        "the nearest to the target's, or the latest"))
                .addOption(text(RELEASE, "NAME", "the name of a chart's release (that of the chart)"))
                .addOption(OptionSpec.builder("-n", NAMESPACE).type(String.class).paramLabel("NAME")
                        .description("the namespace of the release, and of objects that name none (default)").build())
                .addOption(OptionSpec.builder("-f", VALUES).type(List.class).auxiliaryTypes(String.class)
                        .paramLabel("FILE")
                        .description("values for a chart (each of its ci/*-values.yaml in turn)").build())
                .addOption(repeated(SET, "KEY=VALUE", "a value for a chart"))
                .addOption(CommandSpecs.flag(PULL_CHARTS,
                        "let Helm download the charts that Flux, Argo CD or a chart below PATH needs"))
                .addOption(AcceptOption.spec())
                .addOption(text(Setting.WAIT.flag(), Setting.WAIT.placeholder(),
                        "the time limit of each step (" + Simulation.DEFAULT_WAIT + ")"))
                .addOption(CommandSpecs.sourceKubeconfig())
                .addOption(OptionSpec.builder("-o", Arguments.OUTPUT).type(String.class).paramLabel("FORMAT")
                        .description("output format: " + String.join(", ", FORMATS) + " (text)").build());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        ManifestCheckRequest request = request(arguments, session);
        Map<Setting, String> settings = Map.of(Setting.NODES, "0");
        Simulation.print(ThrowawayCluster.use("check-", settings, session, (cluster, _) -> {
            request.write(cluster.directory());
            return ThrowawayCluster.use("fresh-", settings, session,
                    (second, _) -> Simulation.run(List.of(cluster.directory(), second.directory()),
                            request.targets().stream().allMatch(CheckManifestsCommand::isSmall), session));
        }), session);
    }

    private static boolean isSmall(List<String> target) {
        return ImportSource.ofArguments(target) instanceof ImportSource.Stored(Path path) && Files.isRegularFile(path)
                && path.toFile().length() < SMALL_TARGET_BYTES;
    }

    private static ManifestCheckRequest request(ParseResult arguments, Session session) throws IOException {
        Function<String, List<String>> values = option -> arguments.matchedOptionValue(option, List.<String>of());
        List<String> paths = arguments.matchedPositionalValue(0, List.of());
        if (paths.isEmpty()) {
            throw new UserError("name the manifests or the chart to check (see 'myriad check manifests --help')");
        }
        Arguments.refuseBoth(SINCE, OLD, arguments);
        String since = arguments.matchedOptionValue(SINCE, "");
        if (arguments.hasMatchedOption(SINCE) && (since.isBlank() || paths.contains(STANDARD_INPUT))) {
            throw new UserError(
                    SINCE + " needs a revision, and paths in its repository; for the standard input use " + OLD);
        }
        List<String> inputs = Stream.concat(paths.stream(), values.apply(OLD).stream()).toList();
        if (Collections.frequency(inputs, STANDARD_INPUT) > 1) {
            throw new UserError("the standard input can be read only once; save one revision to a file");
        }
        // The change may have deleted a path that the revision of --since has.
        Stream.concat(
                inputs.stream().filter(path -> !path.equals(STANDARD_INPUT) && (since.isEmpty() || path.isEmpty())),
                values.apply(VALUES).stream())
                .filter(path -> path.isEmpty() || !Files.exists(Path.of(path))).findFirst().ifPresent(path -> {
                    throw new UserError("'" + path + "' does not exist");
                });
        String namespace = arguments.matchedOptionValue(NAMESPACE, "default");
        if (!Names.dns1123Label(namespace).isEmpty()) {
            throw new UserError(NAMESPACE + ": '" + namespace + "' must be a DNS label, such as shop");
        }
        return new ManifestCheckRequest(paths, since, values.apply(OLD), arguments.matchedOptionValue(RELEASE, ""),
                namespace,
                values.apply(VALUES), values.apply(SET), arguments.matchedOptionValue(PULL_CHARTS, false),
                targets(arguments, session),
                Arguments.kubernetesVersion(arguments).map(KubernetesVersion::toString).orElse(""),
                AcceptOption.file(arguments), Simulation.limit(arguments).toMillis(),
                format(arguments));
    }

    private static List<List<String>> targets(ParseResult arguments, Session session) throws IOException {
        List<List<String>> targets = new ArrayList<>();
        for (String value : arguments.matchedOptionValue(CLUSTER, List.<String>of())) {
            targets.add(ImportSource.of(CLUSTER, value, Arguments.kubeconfigs(arguments, session)).arguments());
        }
        return targets;
    }

    private static ManifestCheckRequest.Format format(ParseResult arguments) {
        String output = arguments.matchedOptionValue(Arguments.OUTPUT, FORMATS.getFirst());
        if (!FORMATS.contains(output)) {
            throw new UserError(Arguments.OUTPUT + ": '" + output + "' must be one of " + String.join(", ", FORMATS));
        }
        return ManifestCheckRequest.Format.valueOf(output.toUpperCase(Locale.ROOT));
    }
}
