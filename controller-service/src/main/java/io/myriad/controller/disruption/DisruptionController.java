package io.myriad.controller.disruption;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.value.JsonValues;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.Discovery;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.PrintedSelector;

/** Maintains the status of PodDisruptionBudgets: counts their healthy pods and the allowed disruptions. */
public final class DisruptionController implements Controller {
    /** To batch the status writes of large rollouts, a sync waits 1 ms for each this many pods of the namespace. */
    private static final int COUNTED_IN_A_MILLISECOND = 20;
    private static final long COUNT_MAX_MILLIS = 500;

    private final ControllerContext context;
    private final Informer<CachedObject> budgets;
    private final Informer<Pod> pods;
    private final Scales scales;
    private final EventRecorder recorder;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final ControlLoop<ObjectKey> loop;
    private final StaleDisruptions stale;

    /** @param workers the number of budgets synced concurrently */
    public DisruptionController(int workers, Discovery discovery, ControllerContext context) {
        this.context = context;
        this.budgets = context.informers().disruptionBudgets();
        this.pods = context.informers().pods();
        this.scales = new Scales(discovery, context);
        this.recorder = context.recorder("controllermanager");
        this.loop = ControlLoop.over(budgets, context, workers, this::reconcile);
        this.stale = new StaleDisruptions(context.named(context.name() + "-stale-pods"));
        budgets.addHandler(ControlLoop.enqueueing(loop));
        pods.addHandler(new PodHandler());
    }

    @Override
    public String name() {
        return context.name();
    }

    @Override
    public void start() {
        loop.start();
        stale.start();
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        return CompletableFuture.allOf(loop.stop(graceMillis), stale.stop(graceMillis));
    }

    /** Enqueues the budgets affected by a pod change. */
    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void added(ObjectKey key, Pod now, boolean initial) {
            if (!initial) {
                wake(now);
            }
        }

        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            boolean relabelled = !before.meta().labels().equals(now.meta().labels());
            if (relabelled) {
                wake(before);
            }
            if (relabelled || before.ready() != now.ready()
                    || before.meta().terminating() != now.meta().terminating()
                    || !before.meta().controllerUid().equals(now.meta().controllerUid())) {
                wake(now);
            }
        }

        @Override
        public void deleted(ObjectKey key, Pod last) {
            wake(last);
        }

        private void wake(Pod pod) {
            String namespace = pod.meta().namespace();
            List<CachedObject> matching = budgets.selecting(ClusterInformers.BY_SELECTOR, namespace,
                    pod.meta().labels());
            if (matching.isEmpty()) {
                return;
            }
            long delay = Math.min(COUNT_MAX_MILLIS,
                    pods.countByIndex(ClusterInformers.PODS_BY_NAMESPACE, namespace) / COUNTED_IN_A_MILLISECOND);
            matching.forEach(budget -> loop.enqueueAfter(budget.meta().key(), delay));
            if (matching.size() > 1) {
                recorder.record(Event.warning(pod.reference(), "MultiplePodDisruptionBudgets",
                        "Pod \"" + namespace + "\"/\"" + pod.meta().name()
                                + "\" matches multiple PodDisruptionBudgets.  Chose \""
                                + matching.getFirst().meta().name() + "\" arbitrarily."));
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        CachedObject budget = budgets.get(key);
        if (budget == null) {
            writes.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        ObjectNode tree = budget.tree();
        try {
            return count(key, budget, tree);
        } catch (Scales.UncountableException e) {
            fail(key, budget, tree, String.valueOf(e.getMessage()));
        } catch (StatusException e) {
            if (e.status().reason() == StatusReason.CONFLICT) {
                throw e;
            }
            if (e.status().reason() == StatusReason.NOT_FOUND) {
                return Requeue.NONE;
            }
            fail(key, budget, tree, String.valueOf(e.getMessage()));
        }
        return Requeue.NONE;
    }

    private Requeue count(ObjectKey key, CachedObject budget, ObjectNode tree) throws Scales.UncountableException {
        List<Pod> selected = pods.selectedBy(ClusterInformers.PODS_BY_LABELS, key.namespace(), budget.selector());
        if (selected.isEmpty()) {
            recorder.record(Event.normal(budget.reference(), "NoPods", "No matching pods found"));
        }
        int replicas = 0;
        if (BudgetStatus.countsReplicas(tree.path("spec"))) {
            Scales.Expected expected = scales.of(selected);
            replicas = expected.replicas();
            if (expected.unmanaged()) {
                recorder.record(Event.warning(budget.reference(), "UnmanagedPods", unmanaged(tree)));
            }
        }
        BudgetStatus status = BudgetStatus.of(tree, selected, replicas, context.clock().instant());
        for (Pod pod : status.notDeleted()) {
            // Upstream's message has the namespace twice.
            recorder.record(Event.warning(pod.reference(), "NotDeleted", "Pod was expected by PDB " + key.namespace()
                    + "/" + key.namespace() + " to be deleted but it wasn't"));
        }
        write(key, tree, status.tree());
        return Requeue.after(status.recheckMillis());
    }

    private void fail(ObjectKey key, CachedObject budget, ObjectNode tree, String why) {
        recorder.record(Event.warning(budget.reference(), "CalculateExpectedPodCountFailed",
                "Failed to calculate the number of expected pods: " + why));
        write(key, tree, BudgetStatus.failed(tree, why, context.clock().instant()));
    }

    /** Updates the status with the resource version that was read, so that a concurrent eviction causes a conflict. */
    private void write(ObjectKey key, ObjectNode tree, ObjectNode status) {
        if (!JsonValues.equal(tree.path("status"), status)) {
            tree.set("status", status);
            writes.wrote(key, budgets, context.client().update(ApiPath.of(Resources.POD_DISRUPTION_BUDGETS)
                    .in(key.namespace()).named(key.name()).sub("status"), tree));
        }
    }

    private static String unmanaged(ObjectNode budget) {
        return "Pods selected by this PodDisruptionBudget (selector: "
                + PrintedSelector.of(budget.path("spec").path("selector"))
                + ") were found to be unmanaged. As a result, the status of the PDB cannot be calculated correctly, "
                + "which may result in undefined behavior. To account for these pods please set "
                + "\".spec.minAvailable\" field of the PDB to an integer value.";
    }
}
