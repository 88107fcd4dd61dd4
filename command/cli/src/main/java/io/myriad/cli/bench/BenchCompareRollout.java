package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.load.Bench;
import io.myriad.bench.rollout.RolloutComparison;
import io.myriad.bench.rollout.RolloutComparison.Side;
import io.myriad.bench.rollout.Shape;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.ProgramFailure;
import io.myriad.cli.command.Undo;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench compare rollout}: runs the load on {@link WholeClusters}, in alternating order. */
final class BenchCompareRollout {
    /** An odd number, so that the medians of a time and of its rate belong to the same run. */
    static final String DEFAULT_ROUNDS = "3";
    /** The flags of {@code bench compare} that other loads do not have. */
    static final List<String> OWN_FLAGS = Stream.concat(Load.ROLLOUT.defaults().keySet().stream().map(LoadOption::flag),
            Stream.of(Shape.FLAG, BenchCommands.SKIP_UPDATE, BenchCommands.SEPARATE, BenchCommands.CHART)).toList();

    private final CommandRunner myriad;
    private final ParseResult arguments;
    private final Session session;
    private final Map<String, String> settings;
    private final int nodes;
    private final long pods;

    BenchCompareRollout(CommandRunner myriad, ParseResult arguments, Session session) {
        this.myriad = myriad;
        this.arguments = arguments;
        this.session = session;
        this.settings = BenchCommand.settings(Load.ROLLOUT, arguments);
        this.nodes = Math.toIntExact(value(Load.COMPARE, LoadOption.NODES));
        this.pods = value(Load.ROLLOUT, LoadOption.DEPLOYMENTS) * value(Load.ROLLOUT, LoadOption.REPLICAS);
    }

    private long value(Load load, LoadOption option) {
        return option.parse(arguments.matchedOptionValue(option.flag(), load.defaults().getOrDefault(option, "")));
    }

    void run() throws IOException, InterruptedException {
        validate();
        Optional<Path> chart = Arguments.file(arguments, BenchCommands.CHART);
        chart.ifPresent(BenchCompareRollout::requireWritable);
        RolloutComparison comparison = new RolloutComparison(pods, nodes);
        try {
            compare(comparison);
        } finally {
            if (comparison.hasRuns()) { // A cluster that fails does not cost the results of the runs before it.
                session.terminal().out()
                        .print(comparison.text(Arguments.output(arguments) == Arguments.OutputFormat.json));
            }
        }
        if (chart.isPresent()) {
            Files.writeString(chart.get(), comparison.chart(BenchCommand.shape(arguments)));
        }
        if (!comparison.isMet()) {
            throw new ProgramFailure(Bench.MISSED);
        }
    }

    private void validate() {
        for (LoadOption option : Load.COMPARE.defaults().keySet()) {
            if (option != LoadOption.NODES && option != LoadOption.ROUNDS
                    && arguments.hasMatchedOption(option.flag())) {
                throw new UserError(option.flag()
                        + " does not apply to 'rollout', whose size is set by --deployments, --replicas and --nodes");
            }
        }
        if (arguments.hasMatchedOption(Arguments.KUBECONFIG)) {
            throw new UserError("'rollout' is compared on new clusters. For an existing one: "
                    + "myriad bench rollout --kubeconfig FILE");
        }
        if (pods > (long) nodes * WholeClusters.PODS_PER_NODE) {
            throw new UserError(
                    pods + " pods need at least --nodes " + Math.ceilDiv(pods, WholeClusters.PODS_PER_NODE));
        }
    }

    private static void requireWritable(Path file) {
        Path directory = file.toAbsolutePath().resolveSibling(".");
        if (Files.isDirectory(file) || !Files.isWritable(Files.exists(file) ? file : directory)) {
            throw new UserError(BenchCommands.CHART + ": cannot write " + file);
        }
    }

    private void compare(RolloutComparison comparison) throws IOException, InterruptedException {
        long rounds = LoadOption.ROUNDS.parse(arguments.matchedOptionValue(LoadOption.ROUNDS.flag(), DEFAULT_ROUNDS));
        BenchCommand.addKubectlIfAny(settings, arguments, session);
        try (Undo undo = new Undo()) {
            WholeClusters clusters = new WholeClusters(myriad, arguments, session, Load.ROLLOUT, settings, nodes, undo);
            List<Side> order = List.of(Side.values());
            for (long round = 1; round <= rounds; round++) {
                session.progress().line("Round " + round + " of " + rounds);
                for (Side side : round % 2 == 1 ? order : order.reversed()) {
                    comparison.add(side, clusters.run(side));
                }
            }
        }
    }
}
