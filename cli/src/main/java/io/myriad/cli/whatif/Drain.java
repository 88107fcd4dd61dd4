package io.myriad.cli.whatif;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.analysis.BudgetInfo;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.codec.JsonWriter;
import io.myriad.cli.api.Concurrently;
import io.myriad.cli.error.UserError;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiRequest;
import io.myriad.control.informer.ObjectKey;

/** Evicts the pods of cordoned nodes as fast as their budgets allow, like {@code kubectl drain --force --ignore-daemonsets}. */
final class Drain {
    private final ApiClient client;
    private final WatchedCluster cluster;
    private final Settling settling;
    /** The pods that are yet to be evicted, by the budgets that cover them. */
    private final Map<List<ObjectKey>, Set<PodInfo>> remaining = new HashMap<>();
    /** The version of each budget whose disruptions have been used. */
    private final Map<ObjectKey, String> used = new HashMap<>();
    /** The API server's last reason for refusing to evict a pod, by UID. */
    private final Map<String, String> refusals = new ConcurrentHashMap<>();

    Drain(ApiClient client, WatchedCluster cluster, Settling settling, Set<String> nodes) {
        this.client = client;
        this.cluster = cluster;
        this.settling = settling;
        for (PodInfo pod : cluster.pods().values()) {
            if (nodes.contains(pod.node()) && pod.isActive() && pod.management() != PodInfo.Management.NODE) {
                remaining.computeIfAbsent(cluster.budgets().values().stream().filter(budget -> budget.covers(pod))
                        .map(BudgetInfo::key).sorted().toList(), first -> ConcurrentHashMap.newKeySet()).add(pod);
            }
        }
    }

    /** Continues until the copy has settled and every remaining eviction is refused. */
    ClusterSnapshot settle() throws IOException, InterruptedException {
        while (true) {
            ClusterSnapshot settled = settling.await(this::evictAllowed);
            int before = blockedPods();
            // A budget without disruptions may still let unhealthy pods go.
            evict(budgets -> Long.MAX_VALUE);
            if (blockedPods() == before) {
                return settled;
            }
        }
    }

    private void evictAllowed() throws InterruptedException {
        evict(budgets -> {
            BudgetInfo budget = budgets.size() == 1 ? cluster.budgets().get(budgets.getFirst()) : null;
            if (budget == null) {
                return budgets.isEmpty() ? Long.MAX_VALUE : 0;
            }
            return budget.version().equals(used.put(budget.key(), budget.version()))
                    ? 0
                    : Math.max(0, budget.allowed());
        });
    }

    /** The pods of one budget are evicted in turn, since each eviction updates it. */
    private void evict(ToLongFunction<List<ObjectKey>> attempts) throws InterruptedException {
        List<Runnable> tasks = new ArrayList<>();
        remaining.forEach((budgets, pods) -> {
            List<Runnable> evictions = pods.stream().limit(attempts.applyAsLong(budgets))
                    .<Runnable>map(pod -> () -> evict(pod, pods, !budgets.isEmpty())).toList();
            if (budgets.isEmpty()) {
                tasks.addAll(evictions);
            } else if (!evictions.isEmpty()) {
                tasks.add(() -> evictions.forEach(Runnable::run));
            }
        });
        Concurrently.forEach(tasks, Runnable::run);
        remaining.values().removeIf(Set::isEmpty);
    }

    private void evict(PodInfo pod, Set<PodInfo> group, boolean hasBudget) {
        PodInfo current = cluster.pods().get(pod.key());
        ObjectNode eviction = JsonNodeFactory.instance.objectNode().put("apiVersion", "policy/v1").put("kind",
                "Eviction");
        eviction.putObject("metadata").put("name", pod.key().name());
        try {
            if (current != null && current.uid().equals(pod.uid())) {
                client.send(ApiRequest.of("POST", NodeChanges.path(pod).sub("eviction").text())
                        .withBody(ApiRequest.JSON, JsonWriter.write(eviction)));
            }
            group.remove(pod);
        } catch (StatusException e) {
            Status.Details details = e.status().details();
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                group.remove(pod);
            } else if (hasBudget) {
                refusals.put(pod.uid(), details == null || details.causes().isEmpty()
                        ? e.status().message()
                        : details.causes().getFirst().message().replaceFirst("^The disruption budget \\S+ ", ""));
            } else {
                throw new UserError("cannot evict pod " + pod.key() + ": " + e.getMessage(), e);
            }
        }
    }

    int blockedPods() {
        return remaining.values().stream().mapToInt(Set::size).sum();
    }

    List<Findings.BlockingBudget> blockingBudgets() {
        Map<ObjectKey, List<PodInfo>> byBudget = new TreeMap<>();
        remaining.forEach((budgets, pods) -> budgets
                .forEach(budget -> byBudget.computeIfAbsent(budget, first -> new ArrayList<>()).addAll(pods)));
        return byBudget.entrySet().stream().map(entry -> new Findings.BlockingBudget(entry.getKey().namespace(),
                entry.getKey().name(), entry.getValue().size(),
                entry.getValue().stream().map(PodInfo::node).distinct().sorted().toList(),
                refusals.getOrDefault(entry.getValue().getFirst().uid(), ""))).toList();
    }
}
