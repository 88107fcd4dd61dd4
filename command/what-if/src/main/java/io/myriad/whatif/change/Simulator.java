package io.myriad.whatif.change;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;
import io.myriad.api.GroupVersionResource;
import io.myriad.control.informer.ObjectKey;
import io.myriad.importer.copy.Key;
import io.myriad.whatif.manifest.Review;
import io.myriad.whatif.node.NodeModel;
import io.myriad.whatif.source.ServiceInfo;

/** A running copy of a cluster. Its effects are visible in the snapshots that the waiting methods return. */
public interface Simulator {
    /**
     * Why an eviction was not carried out.
     *
     * @param byBudget whether budgets forbid it, rather than an error that may pass
     */
    record Refusal(boolean byBudget, String cause) {}

    /**
     * An object of {@code --apply} that has changed something.
     *
     * @param place its file and line, kind and name
     * @param unsimulated whether a program that does not run in the copy would act on the change: the controller of a
     *            custom resource, a webhook or an extension server
     * @param resized whether its number of replicas has changed
     * @param surges whether it begins a rollout in which no old pod stops before a new one is ready
     */
    record Applied(String place, Key key, GroupVersionResource resource, Map<String, String> labels,
            boolean unsimulated,
            boolean created, boolean resized, boolean surges) {}

    /**
     * What has happened in the copy besides the changes of its state.
     *
     * @param newPods for each workload, the first pod that it tried to create
     * @param claims the PersistentVolumeClaims of all new pods
     * @param stalled the workloads and Nodes for which an expected step was not taken
     * @param liftedBudgets the budgets for which {@link #liftBudget} has deleted a pod
     */
    record Activity(Map<Workload, JsonNode> newPods, Set<ObjectKey> claims, List<PodInfo> preempted,
            Set<Workload> stalled, Set<ObjectKey> liftedBudgets) {}

    /**
     * Waits until nothing changes any more.
     *
     * @throws Settling.TimeoutException if that takes too long
     */
    ClusterSnapshot settle() throws InterruptedException;

    /** Like {@link #settle}, but returns as soon as all workloads have recovered and a condition holds. */
    ClusterSnapshot recover(BooleanSupplier condition) throws InterruptedException;

    ClusterSnapshot snapshot();

    Map<ObjectKey, BudgetInfo> budgets();

    Map<ObjectKey, ServiceInfo> services();

    /** Returns the activity since the last call. */
    Activity takeActivity();

    /** Evicts the groups concurrently and the pods of each in turn. Returns the refusals by the pods' UIDs. */
    Map<String, Refusal> evict(Collection<List<PodInfo>> groups) throws InterruptedException;

    /**
     * Deletes a pod in spite of its budget, if the user assumes that the budget's operator would allow that. Returns
     * whether it has.
     */
    boolean liftBudget(ObjectKey budget, PodInfo pod);

    void add(List<NodeModel.NewNode> nodes) throws InterruptedException;

    void cordon(Collection<String> nodes, boolean cordoned) throws InterruptedException;

    void inflict(Outage outage) throws InterruptedException;

    /**
     * Applies the manifests of the change.
     *
     * @param disturbed whether the copy may have changed since it has last settled
     */
    List<Applied> apply(boolean disturbed) throws InterruptedException;

    /**
     * Returns what {@link #apply} has done.
     *
     * @param settled the state after it; null if the copy has not settled
     */
    Review review(@Nullable ClusterSnapshot settled) throws InterruptedException;
}
