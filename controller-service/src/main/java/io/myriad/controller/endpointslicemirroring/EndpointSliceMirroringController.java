package io.myriad.controller.endpointslicemirroring;

import java.util.List;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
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
import io.myriad.controller.model.Service;

/** Mirrors the Endpoints of Services without a selector to EndpointSlices. */
public final class EndpointSliceMirroringController implements LoopController {
    private static final String SKIP = "endpointslice.kubernetes.io/skip-mirror";
    /** Marks Endpoints used as legacy leader election locks, which change constantly and have no addresses. */
    private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

    private final ControllerContext context;
    private final int endpointsMax;
    private final EventRecorder events;
    private final Informer<Service> services;
    private final Informer<CachedObject> endpoints;
    private final Informer<CachedObject> slices;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final ControlLoop<ObjectKey> loop;

    /**
     * @param workers the number of Endpoints synced concurrently
     * @param endpointsMax the maximum number of addresses mirrored per subset
     */
    public EndpointSliceMirroringController(int workers, int endpointsMax, ControllerContext context) {
        this.context = context;
        this.endpointsMax = endpointsMax;
        this.events = context.recorder("endpoint-slice-mirroring-controller");
        this.services = context.informers().services();
        this.endpoints = context.informers().endpoints();
        this.slices = context.informers().endpointSlices();
        this.loop = new ControlLoop<>(context, workers,
                () -> endpoints.keys().stream().filter(this::concerned).toList(), this::reconcile);
        endpoints.addHandler(InformerHandler.ofKey(key -> {
            if (concerned(key)) {
                loop.enqueue(key);
            }
        }));
        services.addHandler(new ServiceHandler());
        slices.addHandler(new SliceHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Whether Endpoints may need mirroring. Most belong to Services with a selector, and do not. */
    private boolean concerned(ObjectKey key) {
        Service service = services.get(key);
        return service == null || !service.selectsPods();
    }

    private final class ServiceHandler implements InformerHandler<Service> {
        @Override
        public void added(ObjectKey key, Service now, boolean initial) {
            wake(key, !now.selectsPods());
        }

        @Override
        public void updated(ObjectKey key, Service before, Service now) {
            wake(key, now.selectsPods() != before.selectsPods());
        }

        @Override
        public void deleted(ObjectKey key, Service last) {
            wake(key, !last.selectsPods());
        }

        private void wake(ObjectKey key, boolean concerned) {
            if (concerned) {
                loop.enqueue(key);
            }
        }
    }

    /** Enqueues Endpoints when their slices change, to revert changes by other clients. */
    private final class SliceHandler implements InformerHandler<CachedObject> {
        @Override
        public void updated(ObjectKey key, CachedObject before, CachedObject now) {
            wake(now);
        }

        @Override
        public void deleted(ObjectKey key, CachedObject last) {
            wake(last);
        }

        private void wake(CachedObject slice) {
            String service = slice.meta().labels().get(Mirror.SERVICE_NAME);
            if (service != null && isMirrored(slice)) {
                loop.enqueue(new ObjectKey(slice.meta().namespace(), service));
            }
        }
    }

    private static boolean isMirrored(CachedObject slice) {
        return Mirror.MANAGER.equals(slice.meta().labels().get(Mirror.MANAGED_BY));
    }

    private Requeue reconcile(ObjectKey key) {
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        List<CachedObject> mirrored = slices.byIndex(ClusterInformers.SLICES_BY_SERVICE, key.toString()).stream()
                .filter(slice -> isMirrored(slice) && !slice.meta().terminating()).toList();
        CachedObject source = endpoints.get(key);
        Service service = services.get(key);
        ObjectNode tree = source == null || service == null || service.selectsPods() ? null : source.tree();
        if (source == null || tree == null || !isToBeMirrored(tree.path("metadata"))) {
            mirrored.forEach(slice -> delete(key, slice.meta().name()));
            return Requeue.NONE;
        }
        Mirror plan = Mirror.of(tree, mirrored.stream().map(CachedObject::tree).toList(), endpointsMax);
        if (plan.invalid() > 0) {
            events.record(Event.warning(source.reference(), "InvalidIPAddress",
                    "Skipped " + plan.invalid() + " invalid IP addresses when mirroring to EndpointSlices"));
        }
        if (plan.skipped() > plan.invalid()) {
            events.record(Event.warning(source.reference(), "TooManyAddressesToMirror",
                    "A max of " + endpointsMax + " addresses can be mirrored to EndpointSlices per Endpoints subset. "
                            + plan.skipped() + " addresses were skipped"));
        }
        carryOut(key, source, plan);
        return Requeue.NONE;
    }

    private static boolean isToBeMirrored(JsonNode metadata) {
        return !metadata.path("labels").path(SKIP).asString("").equals("true")
                && !metadata.path("annotations").has(LEADER);
    }

    private void carryOut(ObjectKey key, CachedObject source, Mirror plan) {
        ApiPath path = ApiPath.of(Resources.ENDPOINT_SLICES).in(key.namespace());
        if (!source.meta().terminating()) {
            for (ObjectNode slice : plan.create()) {
                try {
                    writes.wrote(key, slices, context.client().create(path, slice));
                } catch (StatusException e) {
                    if (!ApiErrors.isNamespaceTerminating(e)) {
                        throw e;
                    }
                }
            }
        }
        for (ObjectNode slice : plan.update()) {
            writes.wrote(key, slices, context.client()
                    .update(path.named(slice.path("metadata").path("name").asString("")), slice));
        }
        plan.delete().forEach(name -> delete(key, name));
    }

    private void delete(ObjectKey key, String name) {
        ApiErrors.ignoreNotFound(() -> writes.wrote(key, slices, context.client().delete(
                ApiPath.of(Resources.ENDPOINT_SLICES).in(key.namespace()).named(name), DeleteOptions.DEFAULT)));
    }
}
