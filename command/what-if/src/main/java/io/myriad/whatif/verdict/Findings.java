package io.myriad.whatif.verdict;

import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.analysis.PendingGroup;
import io.myriad.analysis.Workload;
import io.myriad.importer.launch.ImportReport;
import io.myriad.terminal.Verdict;
import io.myriad.whatif.change.CapacitySearch;
import io.myriad.whatif.change.Drain;
import io.myriad.whatif.change.Upgrade;
import io.myriad.whatif.manifest.Breakage;
import io.myriad.whatif.manifest.ObjectChange;

/**
 * The result of a scenario. Its components are the fields of the JSON output.
 *
 * @param problems those that decide the verdict
 * @param displacedPods the ready pods that stopped serving, whether or not they were replaced
 * @param pendingBefore the pods that were pending before the change
 * @param ignoredProblems the number of problems that {@code --fail-on new} ignores
 * @param upgrade null without {@code --upgrade}
 * @param ranking empty without {@code --lose-each}; the other fields then describe its first entry
 * @param changes the effect of each manifest
 * @param broken the Services, Ingresses and workloads that the manifests break, although their pods keep running
 * @param interrupted the workloads that have no ready pod until their replacements have started
 */
public record Findings(Verdict verdict, List<Problem> problems, int ignoredProblems, List<Unknown> unknowns,
        Nodes nodes, long displacedPods, long pendingBefore, List<Impact.Loss> workloads, List<Impact.Pods> unready,
        List<PendingGroup> pending, List<Impact.Pods> notRecreated, List<Impact.Pods> standIns,
        List<Drain.BlockingBudget> blockingBudgets, List<Impact.Pods> preempted, List<Backends.Unserved> unserved,
        List<ControlPlane.Loss> controlPlane, Upgrade.@Nullable Result upgrade, List<Rank> ranking,
        List<Allocation> allocation, CapacitySearch.Result capacity, List<ObjectChange> changes, List<Breakage> broken,
        List<Workload> interrupted, List<Remark> warnings, ImportReport imported) {
    /** The number of nodes before the change, and of those that it concerns. */
    public record Nodes(int before, int lost, int removed, int drained, int added, int upgraded) {
        /** Whether the change leaves all nodes alone. */
        public boolean areUntouched() {
            return lost + removed + drained + added + upgraded == 0;
        }
    }

    /**
     * The damage of losing one zone or node.
     *
     * @param outages the components of the control plane, webhooks and APIServices that fail
     * @param down the workloads without a ready pod
     * @param degraded the other workloads that have lost ready pods
     * @param services the Services that are left without endpoints
     * @param lostPods the ready pods that are not replaced
     * @param damaged the workloads that are down or degraded
     * @param confirmed whether these are the results of a full copy, rather than of the screening
     */
    public record Rank(String name, int outages, int down, int degraded, int services, long lostPods,
            long displacedPods, List<Workload> damaged, boolean confirmed) {
        public static final Comparator<Rank> WORST_FIRST = Comparator.comparingInt(Rank::outages)
                .thenComparingInt(Rank::down).thenComparingInt(Rank::services).thenComparingLong(Rank::lostPods)
                .thenComparingLong(Rank::displacedPods).reversed().thenComparing(Rank::name);

        public boolean hasDamage() {
            return outages + services + lostPods > 0;
        }
    }

    /** Returns these findings as an entry of a ranking. */
    public Rank rank(String name) {
        List<Backends.Unserved> lost = unserved.stream().filter(one -> !one.preexisting()).toList();
        int services = (int) lost.stream().filter(Backends.Unserved::isService).count();
        int down = (int) workloads.stream().filter(Impact.Loss::down).count();
        return new Rank(name, controlPlane.size() + lost.size() - services, down, workloads.size() - down, services,
                workloads.stream().mapToLong(Impact.Loss::lost).sum(), displacedPods,
                workloads.stream().map(Impact.Loss::workload).toList(), true);
    }
}
