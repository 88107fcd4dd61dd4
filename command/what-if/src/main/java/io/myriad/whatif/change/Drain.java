package io.myriad.whatif.change;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.selector.SelectorIndex;
import io.myriad.control.informer.ObjectKey;
import io.myriad.whatif.source.StandIn;

/**
 * Evicts the pods of cordoned nodes as fast as their budgets allow, like
 * {@code kubectl drain --ignore-daemonsets --delete-emptydir-data --force}.
 */
public final class Drain {
    /** How often evictions are tried again in a settled copy, after errors that are not a budget's refusal. */
    static final int ATTEMPTS_MAX = 3;

    /** A PodDisruptionBudget that keeps pods on drained nodes. */
    public record BlockingBudget(String namespace, String name, int pods, List<String> nodes, String cause) {}

    private final Simulator copy;
    private final Availability availability;
    /** The pods that are yet to be evicted, by the budgets that cover them. */
    private final Map<List<ObjectKey>, List<PodInfo>> remaining = new HashMap<>();
    private final Map<String, Simulator.Refusal> refusals = new HashMap<>();

    /** Like kubectl, it takes the pods that the nodes have now. */
    Drain(Simulator copy, Availability availability, Set<String> nodes) {
        this.copy = copy;
        this.availability = availability;
        SelectorIndex<ObjectKey> budgets = new SelectorIndex<>();
        copy.budgets().forEach((key, budget) -> budgets.add(key.namespace(), budget.selector(), key));
        for (PodInfo pod : copy.snapshot().pods()) {
            if (nodes.contains(pod.node()) && pod.isActive() && pod.management() != PodInfo.Management.NODE) {
                remaining.computeIfAbsent(
                        budgets.selecting(pod.key().namespace(), pod.labels()).stream().sorted().toList(),
                        first -> new ArrayList<>()).add(pod);
            }
        }
    }

    /** Continues until all pods are gone, or the copy has settled and every remaining eviction is refused. */
    ClusterSnapshot run() throws InterruptedException {
        int attempts = 0;
        while (!remaining.isEmpty()) {
            if (!evict(allowed())) {
                ClusterSnapshot settled = copy.settle();
                // Only the API server knows whether a budget without disruptions lets an unhealthy pod go.
                if (!evict(allowed()) && !evict(remaining.values().stream().map(Drain::probes).toList())
                        && !liftBudget(settled)) {
                    if (errors().isEmpty() || ++attempts == ATTEMPTS_MAX) {
                        return settled;
                    }
                    continue;
                }
            }
            if (!remaining.isEmpty()) {
                copy.recover(() -> !allowed().isEmpty());
            }
        }
        return copy.recover(() -> true);
    }

    /** The pods of one budget form a group, since each eviction updates it. */
    private List<List<PodInfo>> allowed() {
        Map<ObjectKey, BudgetInfo> budgets = copy.budgets();
        List<List<PodInfo>> groups = new ArrayList<>();
        remaining.forEach((keys, pods) -> {
            BudgetInfo budget = keys.size() == 1 ? budgets.get(keys.getFirst()) : null;
            if (keys.isEmpty()) {
                pods.forEach(pod -> groups.add(List.of(pod)));
            } else if (budget != null && budget.allowed() > 0) {
                groups.add(pods.stream().limit(budget.allowed()).toList());
            }
        });
        return groups;
    }

    /** Returns the unhealthy pods and one healthy pod, which stands for the others. */
    private static List<PodInfo> probes(List<PodInfo> pods) {
        return Stream.concat(pods.stream().filter(pod -> pod.phase() != PodInfo.Phase.READY),
                pods.stream().filter(pod -> pod.phase() == PodInfo.Phase.READY).limit(1)).toList();
    }

    /** Returns whether any pod has gone. */
    private boolean evict(List<List<PodInfo>> groups) throws InterruptedException {
        if (groups.isEmpty()) {
            return false;
        }
        ClusterSnapshot before = copy.snapshot();
        Map<String, Simulator.Refusal> refused = copy.evict(groups);
        refusals.putAll(refused);
        List<PodInfo> evicted = groups.stream().flatMap(List::stream).filter(pod -> !refused.containsKey(pod.uid()))
                .toList();
        remove(before, evicted);
        return !evicted.isEmpty();
    }

    /** Returns whether an operator has moved one of its pods. It does not while it waits for another one. */
    private boolean liftBudget(ClusterSnapshot settled) {
        Set<Workload> pending = PendingGroup.of(settled).stream().map(PendingGroup::workload)
                .collect(Collectors.toSet());
        for (Map.Entry<List<ObjectKey>, List<PodInfo>> group : remaining.entrySet()) {
            PodInfo pod = group.getValue().getFirst();
            if (group.getKey().size() == 1 && StandIn.isNeeded(pod) && !pending.contains(pod.owner())
                    && copy.liftBudget(group.getKey().getFirst(), pod)) {
                remove(settled, List.of(pod));
                return true;
            }
        }
        return false;
    }

    private void remove(ClusterSnapshot before, List<PodInfo> gone) {
        Set<String> uids = gone.stream().map(PodInfo::uid).collect(Collectors.toSet());
        remaining.values().forEach(pods -> pods.removeIf(pod -> uids.contains(pod.uid())));
        remaining.values().removeIf(List::isEmpty);
        availability.observe(before, gone);
    }

    List<PodInfo> remainingPods() {
        return remaining.values().stream().flatMap(List::stream).toList();
    }

    private Optional<Simulator.Refusal> refusal(List<PodInfo> pods) {
        return probes(pods).stream().map(pod -> refusals.get(pod.uid())).filter(Objects::nonNull)
                .min(Comparator.comparing(refusal -> !refusal.byBudget()));
    }

    /** Returns the errors that keep pods on the nodes although no budget does. */
    List<String> errors() {
        return remaining.values().stream().flatMap(pods -> refusal(pods).filter(refusal -> !refusal.byBudget())
                .map(error -> "the eviction of pod " + pods.getFirst().key() + " failed: " + error.cause()).stream())
                .sorted().toList();
    }

    List<BlockingBudget> blockingBudgets() {
        Map<ObjectKey, List<PodInfo>> byBudget = new TreeMap<>();
        Map<ObjectKey, String> causes = new HashMap<>();
        remaining.forEach((budgets, pods) -> refusal(pods).filter(Simulator.Refusal::byBudget)
                .ifPresent(refusal -> budgets.forEach(budget -> {
                    byBudget.computeIfAbsent(budget, first -> new ArrayList<>()).addAll(pods);
                    causes.put(budget, refusal.cause());
                })));
        return byBudget.entrySet().stream()
                .map(entry -> new BlockingBudget(entry.getKey().namespace(), entry.getKey().name(),
                        entry.getValue().size(),
                        entry.getValue().stream().map(PodInfo::node).distinct().sorted().toList(),
                        causes.getOrDefault(entry.getKey(), "")))
                .toList();
    }
}
