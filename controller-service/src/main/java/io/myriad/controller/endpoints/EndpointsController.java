package io.myriad.controller.endpoints;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.PodServices;
import io.myriad.controller.model.Service;

/**
 * Maintains the Endpoints of Services with a selector. Also deletes them with their Service, since they have no owner
 * reference.
 */
public final class EndpointsController implements LoopController {
    private static final String MANAGER = "endpoint-controller";
    private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";
    private static final String HEADLESS = "service.kubernetes.io/headless";
    private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";

    private final ControllerContext context;
    private final Informer<Service> services;
    private final Informer<Pod> pods;
    private final Informer<CachedObject> endpoints;
    private final EventRecorder recorder;
    private final PodServices podServices;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    /** Services that were deleted: their Endpoints are deleted too, even those that users created. */
    private final Set<ObjectKey> deletedServices = ConcurrentHashMap.newKeySet();
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of Services synced concurrently */
    public EndpointsController(int workers, ControllerContext context) {
        this.context = context;
        this.services = context.informers().services();
        this.pods = context.informers().pods();
        this.endpoints = context.informers().endpoints();
        this.recorder = context.recorder(MANAGER);
        this.loop = new ControlLoop<>(context, workers, this::keys, this::reconcile);
        this.podServices = new PodServices(services, context.nanoTime(), loop::enqueueAfter);
        services.addHandler(new ServiceHandler());
        endpoints.addHandler(new EndpointsHandler());
        pods.addHandler(podServices);
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private final class ServiceHandler implements InformerHandler<Service> {
        @Override
        public void added(ObjectKey key, Service now, boolean initial) {
            loop.enqueue(key);
        }

        @Override
        public void updated(ObjectKey key, Service before, Service now) {
            loop.enqueue(key);
        }

        @Override
        public void deleted(ObjectKey key, Service last) {
            if (endpoints.get(key) != null) {
                deletedServices.add(key);
            }
            loop.enqueue(key);
        }
    }

    /** Enqueues a Service when its Endpoints change, to revert changes by other clients. */
    private final class EndpointsHandler implements InformerHandler<CachedObject> {
        @Override
        public void added(ObjectKey key, CachedObject now, boolean initial) {
            loop.enqueue(key);
        }

        @Override
        public void updated(ObjectKey key, CachedObject before, CachedObject now) {
            loop.enqueueAfter(key, podServices.delayAfterWriteMillis());
        }

        @Override
        public void deleted(ObjectKey key, CachedObject last) {
            deletedServices.remove(key);
            loop.enqueue(key);
        }
    }

    /** Returns the keys of all Services and Endpoints, including Endpoints left over from deleted Services. */
    private Set<ObjectKey> keys() {
        Set<ObjectKey> keys = new HashSet<>(services.keys());
        keys.addAll(endpoints.keys());
        return keys;
    }

    private Requeue reconcile(ObjectKey key) {
        Service service = services.get(key);
        CachedObject known = endpoints.get(key);
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        if (service == null) {
            writes.forget(key);
            boolean ours = known != null && MANAGER.equals(known.meta().labels().get(MANAGED_BY));
            if (known != null && (ours || deletedServices.contains(key))) {
                ApiErrors.ignoreNotFound(
                        () -> context.client().delete(path(key), DeleteOptions.ofUid(known.meta().uid())));
            }
            deletedServices.remove(key);
            return Requeue.NONE;
        }
        deletedServices.remove(key);
        if (service.selectsPods()) {
            write(key, service, known, Subsets.of(service,
                    pods.selectedBy(ClusterInformers.PODS_BY_LABELS, key.namespace(), service.selector())));
        }
        return Requeue.NONE;
    }

    private void write(ObjectKey key, Service service, @Nullable CachedObject known, Subsets subsets) {
        ObjectNode tree = known == null
                ? JsonNodes.FACTORY.objectNode().put("apiVersion", "v1").put("kind", "Endpoints")
                : known.tree();
        ObjectNode labels = JsonNodes.FACTORY.objectNode();
        service.meta().labels().forEach(labels::put);
        labels.remove(HEADLESS);
        if (service.headless()) {
            labels.put(HEADLESS, "");
        }
        labels.put(MANAGED_BY, MANAGER);
        JsonNode metadata = tree.path("metadata");
        boolean truncated = metadata.path("annotations").path(OVER_CAPACITY).asString("").equals("truncated");
        if (known != null && labels.equals(metadata.path("labels")) && truncated == subsets.truncated()
                && Subsets.comparable(tree.path("subsets")).equals(Subsets.comparable(subsets.subsets()))) {
            return;
        }
        ObjectNode newMetadata = tree.withObject("metadata");
        newMetadata.put("name", key.name()).set("labels", labels);
        if (subsets.truncated()) {
            newMetadata.withObject("annotations").put(OVER_CAPACITY, "truncated");
        } else if (truncated) {
            newMetadata.withObject("annotations").remove(OVER_CAPACITY);
        }
        tree.set("subsets", subsets.subsets());
        try {
            writes.wrote(key, endpoints, known == null
                    ? context.client().create(ApiPath.of(Resources.ENDPOINTS).in(key.namespace()), tree)
                    : context.client().update(path(key), tree));
        } catch (StatusException e) {
            if (ApiErrors.isNamespaceTerminating(e)) {
                return;
            }
            if (e.status().reason() != StatusReason.CONFLICT) {
                recorder.record(Event.warning(service.reference(),
                        known == null ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint",
                        "Failed to write endpoints of service " + key + ": " + e.getMessage()));
            }
            throw e;
        }
    }

    private static ApiPath path(ObjectKey key) {
        return ApiPath.of(Resources.ENDPOINTS).in(key.namespace()).named(key.name());
    }
}
