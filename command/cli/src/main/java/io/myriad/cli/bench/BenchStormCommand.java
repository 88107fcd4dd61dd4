package io.myriad.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.LoadResult;
import io.myriad.bench.Settings;
import io.myriad.bench.peer.KwokCluster;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.storm.Storm;
import io.myriad.bench.storm.Storms;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench storm}. A storm may take its cluster down, so it uses a new one unless the user names one. */
record BenchStormCommand(CommandRunner myriad) implements Action {
    static final String AGENT = "--agent";

    /** The options of the kubelets' watches, which run if no storm is named. */
    private static final List<LoadOption> OF_KUBELETS = List.of(LoadOption.WATCHES, LoadOption.CONNECTIONS);

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        List<Storm> storms = arguments.<List<String>>matchedPositionalValue(0, List.of()).stream().map(Storm::parse)
                .toList();
        Optional<Path> agent = Arguments.file(arguments, AGENT);
        WholeClusters.validate(arguments, KwokCluster.PROGRAMS.stream());
        if (storms.isEmpty() && agent.isEmpty()) {
            reject(arguments,
                    Stream.concat(Stream.of(Shape.FLAG, BenchCommands.KEEP, BenchCommands.COMPARE),
                            Load.STORM.defaults().keySet()
                                    .stream().filter(option -> !OF_KUBELETS.contains(option)).map(LoadOption::flag)),
                    "needs");
            new BenchCommand(Load.STORM).run(arguments, session);
            return;
        }
        reject(arguments, OF_KUBELETS.stream().map(LoadOption::flag), "does not apply to");
        BenchUpgradeCommand.require(arguments, Arguments.KUBECONFIG, BenchCommands.KEEP);
        Arguments.refuseBoth(Arguments.KUBECONFIG, LoadOption.NODES.flag(), arguments);
        Map<String, String> settings = BenchCommand.settings(Load.STORM, arguments);
        settings.put(Settings.STORMS, storms.stream().map(Storm::key).collect(Collectors.joining("\n")));
        if (agent.isPresent()) {
            if (!Files.isReadable(agent.get())) {
                throw new UserError(AGENT + ": cannot read " + agent.get());
            }
            settings.put(Settings.AGENT, agent.get().toString());
        }
        if (!Arguments.isSet(arguments, BenchCommands.COMPARE)) {
            new DisruptiveLoad(myriad, Load.STORM).run(arguments,
                    () -> BenchUpgradeCommand.replicatedCluster(Load.STORM, arguments), settings, session);
            return;
        }
        settings.put(Settings.BUILD, session.java().get().build().toString());
        try (Undo undo = new Undo()) {
            WholeClusters clusters = new WholeClusters(myriad, arguments, session, Load.STORM, settings,
                    Math.toIntExact(BenchUpgradeCommand.nodes(Load.STORM, arguments)), undo);
            clusters.compare(side -> Storms.runAll(settings, left -> LoadResult.read(clusters.run(side, left))));
        }
    }

    private static void reject(ParseResult arguments, Stream<String> flags, String verb) {
        flags.filter(arguments::hasMatchedOption).findFirst().ifPresent(flag -> {
            throw new UserError(flag + " " + verb + " a named storm or " + AGENT + "; see 'myriad bench storm --help'");
        });
    }
}
