package io.myriad.controller.endpointslice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.codec.ObjectBytes.OwnerReference;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Names;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
import io.myriad.control.client.Resources;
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
import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;
import io.myriad.controller.model.PodServices;
import io.myriad.controller.model.Service;
import io.myriad.controller.pods.Ownership;

/**
 * Maintains the EndpointSlices of Services with a selector. The garbage collector deletes those of deleted Services.
 */
public final class EndpointSliceController implements LoopController {
    private static final String MANAGER = "endpointslice-controller.k8s.io";
    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    private static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final String HEADLESS = "service.kubernetes.io/headless";
    /** The retry delay if a pod's node is not in the cache yet. */
    private static final long NODE_RETRY_MILLIS = 1_000;

    private final ControllerContext context;
    private final Informer<Service> services;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Informer<CachedObject> slices;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final SliceMetrics metrics;
    private final PodServices podServices;
    private final ControlLoop<ObjectKey> loop;

    /** @param workers the number of Services synced concurrently */
    public EndpointSliceController(int workers, ControllerContext context) {
        this.context = context;
        this.services = context.informers().services();
        this.pods = context.informers().pods();
        this.nodes = context.informers().nodes();
        this.slices = context.informers().endpointSlices();
        this.metrics = new SliceMetrics(context.registry());
        this.loop = ControlLoop.over(services, context, workers, this::reconcile);
        services.addHandler(ControlLoop.enqueueing(loop));
        this.podServices = new PodServices(services, context.nanoTime(), loop::enqueueAfter);
        pods.addHandler(podServices);
        slices.addHandler(new SliceHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Enqueues a Service when its slices change, to revert changes by other clients. */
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
            String service = slice.meta().labels().get(SERVICE_NAME);
            if (service != null && MANAGER.equals(slice.meta().labels().get(MANAGED_BY))) {
                loop.enqueueAfter(new ObjectKey(slice.meta().namespace(), service),
                        podServices.delayAfterWriteMillis());
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        Service service = services.get(key);
        if (service == null || service.meta().terminating() || !service.selectsPods()) {
            writes.forget(key);
            metrics.forget(key);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        Map<String, List<Slice>> byFamily = new HashMap<>();
        Map<String, CachedObject> sources = new HashMap<>();
        List<String> foreign = new ArrayList<>();
        for (CachedObject source : slices.byIndex(ClusterInformers.SLICES_BY_SERVICE, key.toString())) {
            if (!MANAGER.equals(source.meta().labels().get(MANAGED_BY)) || source.meta().terminating()) {
                continue;
            }
            Slice slice = Slice.read(source);
            sources.put(slice.name(), source);
            if (isOwnedBy(source, service) && service.families().contains(slice.group().addressType())) {
                byFamily.computeIfAbsent(slice.group().addressType(), any -> new ArrayList<>()).add(slice);
            } else {
                foreign.add(slice.name());
            }
        }
        Requeue again = Requeue.NONE;
        SliceMetrics.Counts figures = new SliceMetrics.Counts(0, 0, 0, service.trafficDistribution());
        for (String family : service.families()) {
            Map<Slice.Group, List<Endpoint>> desired = new LinkedHashMap<>();
            if (!collect(service, family, desired)) {
                again = Requeue.after(NODE_RETRY_MILLIS);
            }
            List<Slice> existing = byFamily.getOrDefault(family, List.of());
            SlicePlan plan = SlicePlan.of(existing, desired, labels(service), family);
            carryOut(key, service, sources, plan);
            metrics.planned(existing, plan);
            figures = figures.plus(desired, existing.size() + plan.create().size() - plan.delete().size());
        }
        foreign.forEach(name -> delete(key, name));
        metrics.synced(key, figures);
        return again;
    }

    private static boolean isOwnedBy(CachedObject slice, Service service) {
        for (OwnerReference owner : slice.meta().owners()) {
            if (owner.uid().equals(service.meta().uid())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Collects the endpoints of an IP family. Returns false if a pod was skipped because its node is not in the cache.
     */
    private boolean collect(Service service, String family, Map<Slice.Group, List<Endpoint>> desired) {
        boolean complete = true;
        Map<List<Pod.Port>, Slice.Group> groups = new HashMap<>();
        for (Pod pod : pods.selectedBy(ClusterInformers.PODS_BY_LABELS, service.meta().namespace(),
                service.selector())) {
            if (pod.finished()) {
                continue;
            }
            for (String address : pod.addresses()) {
                if (!family.equals(address.contains(":") ? "IPv6" : "IPv4")) {
                    continue;
                }
                Node node = nodes.get("", pod.nodeName());
                if (node == null && !service.publishNotReady()) {
                    complete = false;
                    continue;
                }
                Slice.Group group = groups.computeIfAbsent(pod.network().ports(),
                        any -> Slice.group(family, ports(service, pod)));
                desired.computeIfAbsent(group, any -> new ArrayList<>()).add(Endpoint.of(pod, address, node, service));
            }
        }
        return complete;
    }

    private static List<Slice.Port> ports(Service service, Pod pod) {
        List<Slice.Port> ports = new ArrayList<>(service.ports().size());
        for (Service.Port port : service.ports()) {
            int number = port.number(pod);
            if (number > 0) {
                ports.add(new Slice.Port(port.name(), number, port.protocol(), port.appProtocol()));
            }
        }
        return ports;
    }

    private static Map<String, String> labels(Service service) {
        Map<String, String> labels = new HashMap<>(service.meta().labels());
        labels.remove(HEADLESS);
        if (service.headless()) {
            labels.put(HEADLESS, "");
        }
        labels.put(SERVICE_NAME, service.meta().name());
        labels.put(MANAGED_BY, MANAGER);
        return labels;
    }

    private void carryOut(ObjectKey key, Service service, Map<String, CachedObject> sources, SlicePlan plan) {
        ApiPath path = ApiPath.of(Resources.ENDPOINT_SLICES).in(key.namespace());
        // Create before updating and deleting, so that an endpoint that moves between slices is never missing.
        for (Slice slice : plan.create()) {
            try {
                writes.wrote(key, slices, context.client().create(path, create(service, slice)));
            } catch (StatusException e) {
                if (!ApiErrors.isNamespaceTerminating(e)) {
                    throw e;
                }
            }
        }
        for (Slice slice : plan.update()) {
            CachedObject source = sources.get(slice.name());
            if (source == null) {
                throw new IllegalStateException("update of an unknown EndpointSlice: " + slice.name());
            }
            ObjectNode tree = source.tree();
            slice.fill(tree);
            writes.wrote(key, slices, context.client().update(path.named(slice.name()), tree));
        }
        plan.delete().forEach(name -> delete(key, name));
    }

    private static ObjectNode create(Service service, Slice slice) {
        ObjectNode tree = JsonNodes.FACTORY.objectNode().put("apiVersion", "discovery.k8s.io/v1").put("kind",
                "EndpointSlice");
        String name = service.meta().name();
        ObjectNode metadata = tree.putObject("metadata").put("generateName",
                Names.dns1123Subdomain(name + "-a").isEmpty() ? name + "-" : name);
        metadata.putArray("ownerReferences").add(Ownership.controller(service.reference()));
        slice.fill(tree);
        return tree;
    }

    private void delete(ObjectKey key, String name) {
        ApiErrors.ignoreNotFound(() -> writes.wrote(key, slices, context.client().delete(
                ApiPath.of(Resources.ENDPOINT_SLICES).in(key.namespace()).named(name), DeleteOptions.DEFAULT)));
    }
}
