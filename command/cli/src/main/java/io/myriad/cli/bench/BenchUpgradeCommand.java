package io.myriad.cli.bench;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.Settings;
import io.myriad.bench.rollout.Shape;
import io.myriad.bench.upgrade.UpgradeLoad;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench upgrade}. It restarts processes, so it uses a new cluster unless the user names one. */
final class BenchUpgradeCommand implements Action {
    static final String KILL = "--kill";
    static final String COMMAND = "--command";

    private final CommandRunner myriad;

    BenchUpgradeCommand(CommandRunner myriad) {
        this.myriad = myriad;
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        validate(arguments);
        Map<String, String> settings = BenchCommand.settings(Load.UPGRADE, arguments);
        settings.put(Settings.KILL, Boolean.toString(Arguments.isSet(arguments, KILL)));
        if (arguments.hasMatchedOption(COMMAND)) {
            settings.put(Settings.COMMAND, arguments.matchedOptionValue(COMMAND, ""));
        }

        if (Arguments.isSet(arguments, BenchCommands.COMPARE)) {
            settings.put(Settings.ETCD,
                    BenchCommand.program(arguments, BenchCommands.ETCD, session).toAbsolutePath().toString());
            settings.put(Settings.KUBE_APISERVER,
                    BenchCommand.program(arguments, BenchCommands.KUBE_APISERVER, session).toAbsolutePath().toString());
        }
        new DisruptiveLoad(myriad, Load.UPGRADE).run(arguments, () -> clusterFlags(arguments), settings, session);
    }

    private static void validate(ParseResult arguments) {
        require(arguments, Arguments.KUBECONFIG, COMMAND, BenchCommands.KEEP);
        require(arguments, BenchCommands.COMPARE, BenchCommands.ETCD, BenchCommands.KUBE_APISERVER);
        Arguments.refuseBoth(Arguments.KUBECONFIG, LoadOption.NODES.flag(), arguments);
        Arguments.refuseBoth(KILL, COMMAND, arguments);
        Stream.of(KILL, Shape.FLAG, Arguments.KUBECONFIG, LoadOption.TOTAL.flag())
                .forEach(flag -> Arguments.refuseBoth(BenchCommands.COMPARE, flag, arguments));
        if (Arguments.isSet(arguments, KILL) && BenchCommand.value(Load.UPGRADE, arguments, LoadOption.PODS) == 0) {
            throw new UserError(KILL + " kills processes during a rollout, so --pods must be at least 1");
        }
        if (arguments.hasMatchedOption(LoadOption.TOTAL.flag())
                && BenchCommand.value(Load.UPGRADE, arguments, LoadOption.PODS) == 0) {
            throw new UserError(LoadOption.TOTAL.flag() + " completes the fill, so --pods must be at least 1");
        }
    }

    static void require(ParseResult arguments, String needed, String... flags) {
        for (String flag : flags) {
            if (arguments.hasMatchedOption(flag) && !arguments.hasMatchedOption(needed)) {
                throw new UserError(flag + " needs " + needed);
            }
        }
    }

    private static List<String> clusterFlags(ParseResult arguments) {
        long nodes = BenchCommand.value(Load.UPGRADE, arguments, LoadOption.NODES);
        if (Arguments.isSet(arguments, BenchCommands.COMPARE)) {
            // The load stores its own Nodes. The simulated ones only make the JVMs those of a cluster of that size.
            return List.of("--stores=3", "--apiservers=2", "--controllers=0", "--schedulers=0", "--wait=30m",
                    "--nodes=" + Math.min(nodes, JavaCommand.SMALL_CLUSTER_NODES + 1L));
        }
        return replicatedCluster(Load.UPGRADE, arguments);
    }

    /** Returns the flags of {@code create cluster} for a replicated cluster with room for a load's pods. */
    static List<String> replicatedCluster(Load load, ParseResult arguments) {
        return Stream.concat(UpgradeLoad.CLUSTER_FLAGS.stream(),
                Stream.of("--nodes=" + nodes(load, arguments), "--wait=30m")).toList();
    }

    /** Returns the number of nodes, which must have room for a load's pods. */
    static long nodes(Load load, ParseResult arguments) {
        long nodes = BenchCommand.value(load, arguments, LoadOption.NODES);
        long pods = BenchCommand.value(load, arguments, LoadOption.PODS);
        if (pods >= nodes * WholeClusters.PODS_PER_NODE) {
            throw new UserError(pods + " pods need at least --nodes " + (pods / WholeClusters.PODS_PER_NODE + 1));
        }
        return nodes;
    }
}
