package io.myriad.cli.whatif;

import java.util.List;
import java.util.Map;

import io.myriad.analysis.Allocation;
import io.myriad.analysis.Impact;
import io.myriad.analysis.PendingGroup;
import io.myriad.cli.imports.ImportReport;

/**
 * The result of a scenario. Its components are the fields of the JSON output.
 *
 * @param displacedPods the ready pods that stopped serving, whether or not they were replaced
 * @param pendingBefore the pods that were pending before the change
 */
public record Findings(Nodes nodes, long displacedPods, long pendingBefore, List<Impact.Loss> workloads,
        List<PendingGroup> pending, List<Impact.Pods> notRecreated, List<BlockingBudget> blockingBudgets,
        List<Impact.Pods> preempted, List<Allocation> allocation, Capacity capacity, List<String> warnings,
        ImportReport imported) {
    /** The number of nodes before the change, and of those that it concerns. */
    public record Nodes(int before, int lost, int removed, int drained, int added) {}

    /** A PodDisruptionBudget that keeps pods on drained nodes. */
    public record BlockingBudget(String namespace, String name, int pods, List<String> nodes, String cause) {}

    /**
     * The additional nodes with which the scheduler placed pending pods.
     *
     * @param stillPending the pods that were pending even then
     * @param stillBlocked the pods that budgets kept on drained nodes even then
     * @param complete whether the search ended because further nodes do not help, rather than at its limit
     */
    public record Capacity(List<NewNodes> nodes, long stillPending, int stillBlocked, boolean complete) {}

    /** A number of nodes of one pool, in total and by zone. */
    public record NewNodes(String pool, int count, Map<String, Long> zones) {}

    public boolean hasPendingOrBlocked() {
        return !pending.isEmpty() || !blockingBudgets.isEmpty();
    }
}
