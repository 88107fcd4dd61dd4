package io.myriad.whatif.change;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.terminal.UserError;
import io.myriad.whatif.node.NodeModel;
import io.myriad.whatif.node.NodeModels;
import io.myriad.whatif.node.ZoneChoice;
import io.myriad.whatif.source.Remnants;
import io.myriad.whatif.source.Source;

/** A scenario that has been resolved against the source. Invalid ones fail here, before a copy starts. */
public final class Plan {
    private final Source source;
    private final Scenario scenario;
    private final NodeModels models;
    private final Remnants remnants;
    private final Targets targets;
    private final List<NodeModel> newNodes = new ArrayList<>();
    private final List<Upgrade.Wave> waves;
    private final Outage initialOutage;

    public Plan(Source source, Scenario scenario) {
        this.source = source;
        this.scenario = scenario;
        this.models = new NodeModels(source, scenario.pools());
        this.remnants = new Remnants(source);
        ClusterSnapshot cluster = source.snapshot();
        this.targets = Targets.of(scenario, cluster, models);
        if (!scenario.addNodes().isEmpty()) {
            ZoneChoice zones = new ZoneChoice(source, targets.leaving());
            scenario.addNodes().forEach((pool, count) -> {
                List<NodeModel> candidates = candidates(pool);
                IntStream.range(0, count).forEach(index -> newNodes.add(zones.next(candidates)));
            });
        }
        this.waves = Upgrade.plan(scenario.upgrade(),
                cluster.nodes().values().stream().filter(node -> targets.upgraded().contains(node.name())).toList(),
                models);
        Set<String> removed = startsWithLoss() ? targets.removed() : Set.of();
        // Nodes that are down already lose their pods too, when the tolerations expire.
        this.initialOutage = Outage.of(cluster, cluster.nodes().values().stream()
                .filter(node -> !node.ready() || (startsWithLoss() && targets.lost().contains(node.name())))
                .map(NodeInfo::name).filter(name -> !removed.contains(name)).collect(Collectors.toSet()), removed,
                remnants);
    }

    private List<NodeModel> candidates(String pool) {
        List<NodeModel> all = models.of(pool);
        List<NodeModel> open = all.stream().filter(model -> !targets.closedZones().contains(model.zone())).toList();
        if (open.isEmpty() && !models.isDefined(pool)
                && targets.leaving().size() < source.snapshot().nodes().size()) {
            throw new UserError("the change takes away all zones of pool '" + pool
                    + "'; define it in other zones with --pools FILE");
        }
        return open.isEmpty() ? all : open;
    }

    /** Whether the copy starts after the loss. It cannot if new nodes or the first pods have to be ready before. */
    boolean startsWithLoss() {
        return scenario.addNodes().isEmpty() && source.unstarted().isEmpty()
                && !(targets.lost().isEmpty() && targets.removed().isEmpty());
    }

    /** Whether the change adds, stops or drains any nodes. */
    public boolean changesNodes() {
        return !newNodes.isEmpty() || !waves.isEmpty() || !targets.leaving().isEmpty();
    }

    /** Returns what has already happened when the copy starts. */
    public Outage initialOutage() {
        return initialOutage;
    }

    public Source source() {
        return source;
    }

    public Targets targets() {
        return targets;
    }

    public List<NodeModel> newNodes() {
        return newNodes;
    }

    public List<Upgrade.Wave> waves() {
        return waves;
    }

    Scenario scenario() {
        return scenario;
    }

    NodeModels models() {
        return models;
    }

    Remnants remnants() {
        return remnants;
    }
}
