package io.myriad.whatif;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.selector.NodeRequirement;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.change.BudgetInfo;
import io.myriad.whatif.change.Outage;
import io.myriad.whatif.change.Outcome;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Rehearsal;
import io.myriad.whatif.change.Scenario;
import io.myriad.whatif.change.Settling;
import io.myriad.whatif.change.Simulator;
import io.myriad.whatif.change.Upgrade;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.node.NodeModel;
import io.myriad.whatif.source.PodSpecs;
import io.myriad.whatif.source.ServiceInfo;
import io.myriad.whatif.source.Source;

/**
 * A copy in which evicted pods of Deployments and operators are replaced at once, on the first node with enough CPUs.
 * Its budgets know only a number as {@code minAvailable}.
 */
public final class FakeSimulator implements Simulator {
    private final Source source;
    private final Map<String, NodeInfo> nodes;
    private final List<PodInfo> pods;
    private final Map<Workload, JsonNode> newPods = new HashMap<>();
    private final Set<ObjectKey> claims = new HashSet<>();
    private final List<String> log = new ArrayList<>();
    private List<Applied> applied = List.of();
    private int evictionErrors;
    private int settlesLeft = Integer.MAX_VALUE;

    public FakeSimulator(Plan plan) {
        this.source = plan.source();
        this.nodes = new TreeMap<>(source.snapshot().nodes());
        this.pods = new ArrayList<>(source.snapshot().pods());
        inflict(plan.initialOutage());
        log.clear();
    }

    public static Scenario draining(String... selectors) {
        return new Scenario(List.of(), List.of(), List.of(selectors), Map.of(), Upgrade.Settings.NONE, List.of(),
                List.of());
    }

    public static Scenario losing(String... selectors) {
        return draining().onlyLosing(List.of(selectors));
    }

    public static Scenario upgrading(String surge, String maxUnavailable, String surgeZone) {
        return new Scenario(List.of(), List.of(), List.of(), Map.of(),
                new Upgrade.Settings(List.of("pool=main"), surge, maxUnavailable, surgeZone, ""), List.of(), List.of());
    }

    public static Outcome run(Fixture cluster, Scenario scenario, Consumer<FakeSimulator> setup) {
        Plan plan = new Plan(cluster.source(), scenario);
        FakeSimulator copy = new FakeSimulator(plan);
        setup.accept(copy);
        try {
            return Rehearsal.run(plan, copy, remark -> {});
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public static Outcome run(Fixture cluster, Scenario scenario) {
        return run(cluster, scenario, copy -> {});
    }

    /** Returns the changes of nodes so far. */
    public List<String> log() {
        return log;
    }

    public void failEvictions(int count) {
        evictionErrors = count;
    }

    public void timeOutAfter(int settles) {
        settlesLeft = settles;
    }

    public void applies(Applied... objects) {
        applied = List.of(objects);
    }

    @Override
    public ClusterSnapshot settle() {
        if (settlesLeft-- <= 0) {
            throw new Settling.TimeoutException(Duration.ofSeconds(1));
        }
        return recover(() -> true);
    }

    @Override
    public ClusterSnapshot recover(BooleanSupplier condition) {
        for (int index = 0; index < pods.size(); index++) {
            PodInfo pod = pods.get(index);
            if (pod.node().isEmpty()) {
                Map<String, Amounts> used = snapshot().requestsByNode(PodInfo::isActive);
                pods.set(index, on(pod, pod.uid(), nodes.values().stream().filter(node -> node.isSchedulable()
                        && pod.requests()
                                .fitsInto(node.allocatable().minus(used.getOrDefault(node.name(), Amounts.NONE))))
                        .map(NodeInfo::name).findFirst().orElse("")));
            }
        }
        return snapshot();
    }

    private static PodInfo on(PodInfo pod, String uid, String node) {
        return new PodInfo(pod.key(), uid, pod.owner(), pod.management(), node,
                node.isEmpty() ? PodInfo.Phase.PENDING : PodInfo.Phase.READY, false, false, false,
                node.isEmpty() ? "no room" : "", pod.requests(), pod.tolerations(), pod.labels(),
                node.isEmpty()
                        ? new PodInfo.Placement(NodeRequirement.NONE, "default-scheduler", true, false, false)
                        : null);
    }

    private void delete(PodInfo pod) {
        pods.removeIf(one -> one.uid().equals(pod.uid()));
        if (pod.management() != PodInfo.Management.NONE && pod.management() != PodInfo.Management.NODE) {
            pods.add(on(pod, pod.uid() + "+", ""));
            newPods.put(source.snapshot().workload(pod), source.tree(pod).deepCopy().set("spec",
                    source.tree(pod).withObjectProperty("spec").without("nodeName")));
            claims.addAll(PodSpecs.claims(source.view(pod)));
        }
    }

    @Override
    public ClusterSnapshot snapshot() {
        return ClusterSnapshot.of(pods, nodes.values(), source.snapshot().controllers().values());
    }

    @Override
    public Map<ObjectKey, BudgetInfo> budgets() {
        return source.objects("PodDisruptionBudget.policy").map(object -> {
            BudgetInfo budget = BudgetInfo.of(object);
            return new BudgetInfo(budget.key(), budget.selector(), pods.stream().filter(budget::covers)
                    .filter(snapshot()::isServing).count()
                    - object.tree().path("spec").path("minAvailable").asLong(pods.size()));
        }).collect(Collectors.toMap(BudgetInfo::key, budget -> budget));
    }

    @Override
    public Map<ObjectKey, ServiceInfo> services() {
        return source.services();
    }

    @Override
    public Activity takeActivity() {
        Activity activity = new Activity(Map.copyOf(newPods), Set.copyOf(claims), List.of(), Set.of(), Set.of());
        newPods.clear();
        claims.clear();
        return activity;
    }

    @Override
    public Map<String, Refusal> evict(Collection<List<PodInfo>> groups) {
        Map<String, Refusal> refusals = new HashMap<>();
        groups.stream().flatMap(List::stream).forEach(pod -> {
            if (evictionErrors-- > 0) {
                refusals.put(pod.uid(), new Refusal(false, "conflict"));
            } else if (budgets().values().stream().anyMatch(budget -> budget.covers(pod) && budget.allowed() <= 0)) {
                refusals.put(pod.uid(), new Refusal(true, "needs more healthy pods"));
            } else {
                delete(pod);
            }
        });
        return refusals;
    }

    @Override
    public boolean liftBudget(ObjectKey budget, PodInfo pod) {
        return false;
    }

    @Override
    public Review review(ClusterSnapshot settled) {
        return Review.NONE;
    }

    @Override
    public void add(List<NodeModel.NewNode> added) {
        for (NodeModel.NewNode one : added) {
            ObjectNode tree = one.node().deepCopy();
            tree.withObjectProperty("status").set("allocatable", tree.path("status").path("capacity"));
            NodeInfo node = NodeInfo.of(ApiObject.of(tree), NodeInfo.POOL_LABELS);
            set(node, true, true);
            log.add("+" + node.zone());
        }
    }

    private void set(NodeInfo node, boolean ready, boolean cordoned) {
        nodes.put(node.name(), new NodeInfo(node.name(), node.pool(), node.zone(), node.labels(), node.taints(),
                node.allocatable(), ready, cordoned));
    }

    @Override
    public void cordon(Collection<String> names, boolean cordoned) {
        names.stream().map(nodes::get).toList().forEach(node -> set(node, node.ready(), cordoned));
    }

    @Override
    public void inflict(Outage outage) {
        outage.unreachable().stream().map(nodes::get).toList().forEach(node -> set(node, false, node.cordoned()));
        nodes.keySet().removeAll(outage.removed());
        new TreeSet<>(outage.removed()).forEach(name -> log.add("-" + name));
        outage.pods(Outage.Fate.GONE).forEach(this::delete);
    }

    @Override
    public List<Applied> apply(boolean disturbed) {
        for (Applied object : applied) {
            List.copyOf(pods).stream().filter(pod -> Source.key(source.snapshot().workload(pod)).equals(object.key()))
                    .forEach(this::delete);
        }
        return applied;
    }
}
