package io.myriad.controller.pods;

import java.util.function.Consumer;

import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;

/** Enqueues the workloads affected by a pod change: its controller or, for an orphan, those whose selector matches. */
public final class OwnerEnqueuer implements InformerHandler<Pod> {
    private final String kind;
    private final Informer<CachedObject> workloads;
    private final Consumer<ObjectKey> changed;
    private final Consumer<ObjectKey> statusChanged;

    /**
     * @param kind the workloads' kind
     * @param changed enqueues a workload that gained or lost a pod or an active replica
     * @param statusChanged enqueues a workload after a status-only change of one of its pods
     */
    public OwnerEnqueuer(String kind, Informer<CachedObject> workloads, Consumer<ObjectKey> changed,
            Consumer<ObjectKey> statusChanged) {
        this.kind = kind;
        this.workloads = workloads;
        this.changed = changed;
        this.statusChanged = statusChanged;
    }

    @Override
    public void added(ObjectKey key, Pod now, boolean initial) {
        if (!initial) {
            wake(now, true);
        }
    }

    @Override
    public void updated(ObjectKey key, Pod before, Pod now) {
        boolean moved = !before.meta().controllerUid().equals(now.meta().controllerUid());
        if (moved) {
            wake(before, false);
        }
        boolean relabelled = !before.meta().labels().equals(now.meta().labels());
        OwnerReference controller = now.meta().controller();
        if (moved || relabelled || controller == null || before.active() != now.active()
                || before.meta().terminating() != now.meta().terminating()) {
            wake(now, moved || relabelled);
        } else if (controller.kind().equals(kind)) {
            statusChanged.accept(new ObjectKey(now.meta().namespace(), controller.name()));
        }
    }

    @Override
    public void deleted(ObjectKey key, Pod last) {
        wake(last, false);
    }

    /** @param adoptable whether to enqueue potential adopters if the pod is an orphan */
    private void wake(Pod pod, boolean adoptable) {
        OwnerReference controller = pod.meta().controller();
        if (controller != null) {
            if (controller.kind().equals(kind)) {
                changed.accept(new ObjectKey(pod.meta().namespace(), controller.name()));
            }
        } else if (adoptable && pod.active()) {
            for (CachedObject one : workloads.selecting(ClusterInformers.BY_SELECTOR, pod.meta().namespace(),
                    pod.meta().labels())) {
                changed.accept(one.meta().key());
            }
        }
    }
}
