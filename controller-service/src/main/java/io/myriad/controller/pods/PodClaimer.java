package io.myriad.controller.pods;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.myriad.api.GroupVersionResource;
import io.myriad.control.client.ApiClient;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.ControllerRefClaims;
import io.myriad.controller.model.Pod;

/** Finds the pods of a workload: adopts those that match its selector, and releases those that no longer do. */
public final class PodClaimer {
    private final GroupVersionResource resource;
    private final ApiClient client;
    private final Informer<Pod> pods;
    private final PodWriter writer;
    private final ConsistencyStore<ObjectKey> writes;
    private final String finalizer;

    /**
     * @param resource the workloads' resource
     * @param writes records the pod updates
     */
    public PodClaimer(GroupVersionResource resource, ApiClient client, Informer<Pod> pods, PodWriter writer,
            ConsistencyStore<ObjectKey> writes) {
        this(resource, client, pods, writer, writes, "");
    }

    /**
     * Creates a claimer for workloads that track their pods with a finalizer. Such workloads also adopt finished pods.
     *
     * @param finalizer the finalizer that is added on adoption and removed on release
     */
    public PodClaimer(GroupVersionResource resource, ApiClient client, Informer<Pod> pods, PodWriter writer,
            ConsistencyStore<ObjectKey> writes, String finalizer) {
        this.resource = resource;
        this.client = client;
        this.pods = pods;
        this.writer = writer;
        this.writes = writes;
        this.finalizer = finalizer;
    }

    /**
     * Adopts and releases pods, and returns those that the workload then controls, including finished and terminating
     * ones.
     */
    public List<Pod> claim(CachedObject workload) {
        return claim(workload, any -> true);
    }

    /** Claims pods with a filter in addition to the workload's selector. */
    public List<Pod> claim(CachedObject workload, Predicate<Pod> suitable) {
        ObjectKey key = workload.meta().key();
        List<Pod> candidates = new ArrayList<>(
                pods.byIndex(ClusterInformers.PODS_BY_CONTROLLER, workload.meta().uid()));
        for (Pod orphan : pods.selectedBy(ClusterInformers.ORPHAN_PODS, key.namespace(), workload.selector())) {
            if (orphan.active() || !finalizer.isEmpty()) {
                candidates.add(orphan);
            }
        }
        ControllerRefClaims<Pod> claims = ControllerRefClaims.of(workload, candidates, Pod::meta, suitable);
        for (Pod pod : claims.released()) {
            ApiErrors.ignoreNotFound(
                    () -> writes.wrote(key, pods, writer.release(workload.reference(), pod, finalizer)));
        }
        if (!claims.adoptable().isEmpty() && Ownership.mayAdopt(client, resource, workload)) {
            for (Pod pod : claims.adoptable()) {
                ApiErrors.ignoreNotFound(() -> {
                    writes.wrote(key, pods, writer.adopt(workload.reference(), pod, finalizer));
                    claims.owned().add(pod);
                });
            }
        }
        return claims.owned();
    }
}
