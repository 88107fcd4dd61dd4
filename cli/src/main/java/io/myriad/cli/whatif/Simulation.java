package io.myriad.cli.whatif;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Allocation;
import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.Impact;
import io.myriad.analysis.NodeEstimate;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.cli.api.Concurrently;
import io.myriad.cli.api.NodeSelectors;
import io.myriad.cli.cluster.AdminClients;
import io.myriad.cli.cluster.Cluster;
import io.myriad.cli.cluster.ServiceKind;
import io.myriad.cli.error.UserError;
import io.myriad.cli.imports.ImportReport;
import io.myriad.cli.settings.ExtraFlags;
import io.myriad.cli.terminal.Progress;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.model.pool.NodePool;

/** Runs one scenario on a copy. */
public final class Simulation implements AutoCloseable {
    /** The behavior rules of the copy: what a new pod would do is unknown, so only its placement is simulated. */
    public static final String BEHAVIOR = """
            apiVersion: config.myriad.io/v1alpha1
            kind: Behavior
            rules:
            - behavior: {assume: healthy}
            """;
    /** The copy's flags: no delays or timed evictions, few heartbeats, and only controllers that affect placement. */
    public static final ExtraFlags FLAGS = new ExtraFlags(Map.of(
            ServiceKind.CONTROLLER.key(), List.of(new ExtraFlags.Flag("skip-job-backoff", "true"),
                    new ExtraFlags.Flag("node-monitor-grace-period", "2h"),
                    new ExtraFlags.Flag("node-eviction-rate", "0"),
                    new ExtraFlags.Flag("secondary-node-eviction-rate", "0"),
                    new ExtraFlags.Flag("controllers",
                            "*,-endpoints-controller,-endpointslice-controller,-ttl-controller,"
                                    + "-cronjob-controller,-horizontal-pod-autoscaler-controller")),
            ServiceKind.HOLLOW_NODES.key(),
            List.of(new ExtraFlags.Flag("pod-start-delay", "0s"), new ExtraFlags.Flag("pod-stop-delay", "0s"),
                    new ExtraFlags.Flag("node-lease-duration-seconds", "3600"))));
    private static final int NAMES_IN_MESSAGE_MAX = 10;

    private final Scenario scenario;
    private final ApiClient client;
    private final WatchedCluster watched;
    private final Settling settling;
    private final NodeChanges changes;
    private final NodeFactory factory;
    private final List<String> warnings = new ArrayList<>();

    /**
     * The nodes that the scenario takes away.
     *
     * @param lostZones the zones that lose all their nodes, so that none can be added there
     */
    private record Targets(Set<String> lost, Set<String> removed, Set<String> drained, Set<String> lostZones) {
        boolean contains(NodeInfo node) {
            return lost.contains(node.name()) || removed.contains(node.name()) || drained.contains(node.name());
        }
    }

    /**
     * Connects to the copy.
     *
     * @param limit how long it may take to settle after each step
     */
    public Simulation(Cluster copy, Scenario scenario, Duration limit, InstantSource clock) throws IOException {
        this.scenario = scenario;
        this.client = AdminClients.of(copy);
        this.watched = new WatchedCluster(client, scenario.poolLabels());
        this.settling = new Settling(watched, new ServiceQueues(copy), limit);
        this.changes = new NodeChanges(client, clock);
        this.factory = new NodeFactory(client);
    }

    public Outcome run(ImportReport imported, Progress progress) throws IOException, InterruptedException {
        ClusterSnapshot before = progress.step("Waiting for the copy to settle", step -> {
            settling.await();
            return skipMinReadySeconds() ? settling.await() : watched.snapshot();
        });
        watched.takePreempted();
        Targets targets = targets(before);
        List<NodeInfo> models = models(before, targets);
        factory.remember(models);
        Drain drain = progress.step("Applying the change", step -> change(targets, models));
        ClusterSnapshot after = watched.snapshot();
        Impact impact = new Impact(before, after);
        List<Findings.BlockingBudget> blocking = drain.blockingBudgets();
        List<PodInfo> preempted = watched.takePreempted();
        CapacitySearch search = new CapacitySearch(factory, changes, settling, drain, shapes(models, before, after));
        Findings.Capacity capacity = progress.step("Checking whether more nodes help", step -> search.run(after, step));
        Findings findings = new Findings(
                new Findings.Nodes(before.nodes().size(), targets.lost.size(), targets.removed.size(),
                        targets.drained.size(),
                        scenario.addNodes().values().stream().mapToInt(Integer::intValue).sum()),
                impact.displaced(), PendingGroup.total(PendingGroup.of(before)), impact.losses(),
                PendingGroup.of(after),
                impact.notRecreated(), blocking,
                impact.groups(preempted.stream(), "pods of higher priority needed the room"),
                Allocation.compare(before, after), capacity, warnings, imported);
        return new Outcome(findings, before, after);
    }

    private Targets targets(ClusterSnapshot cluster) {
        String hint = "pools: " + names(cluster, NodeInfo::pool) + "; zones: " + names(cluster, NodeInfo::zone);
        for (String pool : Stream.concat(scenario.addNodes().keySet().stream(), scenario.fitPools().stream())
                .toList()) {
            if (cluster.nodes().values().stream().noneMatch(node -> node.pool().equals(pool))
                    && (definition(pool).isEmpty() || !scenario.addNodes().containsKey(pool))) {
                throw new UserError("no node is in the pool '" + pool + "' (" + hint
                        + "); name the pools' label with --pool-label, or add a new pool with --pools FILE and --add-nodes");
            }
        }
        Function<List<String>, Set<String>> select = selectors -> NodeSelectors
                .select(selectors, cluster.nodes(), NodeInfo::selectableLabels, hint).stream().map(NodeInfo::name)
                .collect(Collectors.toSet());
        Targets targets = new Targets(select.apply(scenario.lose()), select.apply(scenario.remove()),
                select.apply(scenario.drain()), new HashSet<>());
        cluster.nodes().values().forEach(node -> targets.lostZones.add(node.zone()));
        cluster.nodes().values().stream().filter(node -> !targets.contains(node)).map(NodeInfo::zone)
                .forEach(targets.lostZones::remove);
        if (cluster.nodes().values().stream().allMatch(targets::contains)) {
            targets.lostZones.clear(); // All nodes are being replaced.
        }
        return targets;
    }

    private static String names(ClusterSnapshot cluster, Function<NodeInfo, String> name) {
        List<String> names = cluster.nodes().values().stream().map(name).filter(one -> !one.isEmpty()).distinct()
                .sorted()
                .limit(NAMES_IN_MESSAGE_MAX).toList();
        return names.isEmpty() ? "none" : String.join(", ", names);
    }

    private Optional<NodePool> definition(String pool) {
        return scenario.pools().stream().filter(defined -> defined.name().equals(pool)).findFirst();
    }

    /** Returns the models outside of lost zones. Pools that the scenario takes away entirely come last. */
    private static List<NodeInfo> models(ClusterSnapshot cluster, Targets targets) {
        Set<String> remaining = cluster.nodes().values().stream().filter(node -> !targets.contains(node))
                .map(NodeInfo::pool).collect(Collectors.toSet());
        return NodeModels.of(cluster.nodes().values()).stream()
                .filter(model -> !targets.lostZones.contains(model.zone()))
                .sorted(Comparator.comparing(model -> !remaining.contains(model.pool()))).toList();
    }

    private Drain change(Targets targets, List<NodeInfo> models) throws IOException, InterruptedException {
        Set<String> added = addNodes(models, targets.lostZones);
        changes.cordon(targets.drained, true);
        changes.cordon(targets.removed, true);
        changes.disconnect(targets.lost);
        ClusterSnapshot cluster = settling.await();
        if (!added.isEmpty()) {
            changes.cordon(added, false);
            cluster = settling.await();
        }
        if (!targets.lost.isEmpty()) {
            warnings.addAll(NodeChanges.suspendedEvictions(cluster));
        }
        changes.expireTolerations(targets.lost, cluster);
        changes.remove(targets.removed, cluster);
        warnings.addAll(scenario.apply().apply(client, settling));
        skipMinReadySeconds();
        Drain drain = new Drain(client, watched, settling, targets.drained);
        drain.settle();
        return drain;
    }

    private Set<String> addNodes(List<NodeInfo> models, Set<String> lostZones) throws InterruptedException {
        Set<String> added = new HashSet<>();
        for (Map.Entry<String, Integer> pool : scenario.addNodes().entrySet()) {
            List<NodeInfo> zones = models.stream().filter(model -> model.pool().equals(pool.getKey())).toList();
            Optional<NodePool> definition = definition(pool.getKey());
            if (definition.isPresent()) {
                added.addAll(factory.define(definition.get(), pool.getValue(), lostZones));
            } else if (zones.isEmpty()) {
                throw new UserError("the change takes away all zones of pool '" + pool.getKey()
                        + "'; define it in other zones with --pools FILE");
            } else {
                added.addAll(factory
                        .copy(IntStream.range(0, pool.getValue()).mapToObj(index -> zones.get(index % zones.size()))
                                .toList())
                        .keySet());
            }
        }
        return added;
    }

    /** Keeps rollouts from waiting between their steps. Returns whether any workload had to be changed. */
    private boolean skipMinReadySeconds() throws InterruptedException {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("minReadySeconds", 0);
        List<ApiPath> slow = watched.controllers().stream().flatMap(informer -> informer.values().stream()
                .filter(one -> one.minReadySeconds() > 0)
                .map(one -> ApiPath.of(informer.resource()).in(one.id().namespace()).named(one.id().name()))).toList();
        Concurrently.forEach(slow, path -> client.patch(path, PatchType.MERGE, patch));
        return !slow.isEmpty();
    }

    /** Returns the candidates for further nodes: the added pools first, then those without GPUs. */
    private List<NodeEstimate.Shape> shapes(List<NodeInfo> models, ClusterSnapshot before, ClusterSnapshot after) {
        Map<String, Amounts> daemons = new HashMap<>();
        List.of(before, after).forEach(
                cluster -> daemons.putAll(cluster.requestsByNode(pod -> pod.owner().kind().equals("DaemonSet"))));
        List<NodeInfo> added = NodeModels
                .of(after.nodes().values().stream().filter(node -> !before.nodes().containsKey(node.name())).toList());
        return Stream.concat(added.stream(), models.stream()
                .filter(model -> added.stream()
                        .noneMatch(one -> one.pool().equals(model.pool()) && one.zone().equals(model.zone())))
                .sorted(Comparator.comparing(model -> model.allocatable().gpus() > 0)))
                .filter(model -> scenario.fitPools().isEmpty() || scenario.fitPools().contains(model.pool()))
                .map(model -> new NodeEstimate.Shape(model,
                        model.allocatable().minus(daemons.getOrDefault(model.name(), Amounts.NONE))))
                .toList();
    }

    @Override
    public void close() {
        watched.close();
        client.close();
    }
}
