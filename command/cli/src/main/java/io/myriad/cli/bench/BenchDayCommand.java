package io.myriad.cli.bench;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import picocli.CommandLine.ParseResult;

import io.myriad.bench.Load;
import io.myriad.bench.LoadOption;
import io.myriad.bench.LoadResult;
import io.myriad.bench.peer.KwokCluster;
import io.myriad.bench.rollout.Company;
import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.cli.command.CommandRunner;
import io.myriad.cli.command.Undo;
import io.myriad.local.lifecycle.Session;
import io.myriad.terminal.UserError;

/** {@code bench day}. */
record BenchDayCommand(CommandRunner myriad) implements Action {
    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        BenchUpgradeCommand.require(arguments, Arguments.KUBECONFIG, BenchCommands.KEEP);
        Arguments.refuseBoth(Arguments.KUBECONFIG, LoadOption.NODES.flag(), arguments);
        WholeClusters.validate(arguments, KwokCluster.PROGRAMS.stream().filter(name -> !name.equals("kubectl")));
        Map<String, String> settings = BenchCommand.settings(Load.DAY, arguments);
        BenchCommand.addKubectlIfAny(settings, arguments, session);
        if (Arguments.isSet(arguments, BenchCommands.COMPARE)) {
            compare(arguments, settings, session);
        } else {
            new DisruptiveLoad(myriad, Load.DAY).run(arguments,
                    () -> List.of("--nodes=" + nodes(arguments), "--wait=30m"), settings, session);
        }
    }

    private void compare(ParseResult arguments, Map<String, String> settings, Session session)
            throws IOException, InterruptedException {
        try (Undo undo = new Undo()) {
            WholeClusters clusters = new WholeClusters(myriad, arguments, session, Load.DAY, settings,
                    nodes(arguments), undo);
            clusters.compare(side -> LoadResult.read(clusters.run(side)));
        }
    }

    private static int nodes(ParseResult arguments) {
        long nodes = BenchCommand.value(Load.DAY, arguments, LoadOption.NODES);
        long teams = BenchCommand.value(Load.DAY, arguments, LoadOption.TEAMS);
        // Half of the room stays free for rolling updates and for the outage of a zone.
        long room = WholeClusters.PODS_PER_NODE / 2 - Company.pods(0, 1);
        long needed = Math.ceilDiv(Company.pods(teams, 0), room);
        if (nodes < needed) {
            throw new UserError(teams + " teams need at least --nodes " + needed);
        }
        return Math.toIntExact(nodes);
    }
}
