package io.myriad.controller.loadbalancer;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Cidr;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.CachedObject;
import io.myriad.controller.model.Service;

/**
 * Simulates a cloud provider's load balancers: each Service of type LoadBalancer gets its own address, and all
 * Ingresses share one. Objects that already have an address or their own class are left alone. Nothing listens on these
 * addresses.
 */
public final class SimulatedLoadBalancers implements LoopController {
    private static final int WORKERS = 5;
    /** The networks 198.18.0.0/15 and 2001:2::/48 are reserved for benchmarking. */
    private static final Cidr NETWORK_4 = Cidr.parse("198.18.0.0/16");
    private static final Cidr NETWORK_6 = Cidr.parse("2001:2::/48");
    private static final String INGRESS_ADDRESS = "198.19.0.1";

    private record Target(GroupVersionResource resource, ObjectKey key) {}

    private final ControllerContext context;
    private final Informer<Service> services;
    private final Informer<CachedObject> ingresses;
    private final ControlLoop<Target> loop;

    public SimulatedLoadBalancers(ControllerContext context) {
        this.context = context;
        this.services = context.informers().services();
        this.ingresses = context.informers().ingresses();
        this.loop = new ControlLoop<>(context, WORKERS, this::all, this::reconcile);
        services.addHandler(
                InformerHandler.ofKey(changed -> loop.enqueue(new Target(Resources.SERVICES, changed))));
        ingresses.addHandler(
                InformerHandler.ofKey(changed -> loop.enqueue(new Target(Resources.INGRESSES, changed))));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private List<Target> all() {
        List<Target> all = new ArrayList<>();
        services.keys().forEach(key -> all.add(new Target(Resources.SERVICES, key)));
        ingresses.keys().forEach(key -> all.add(new Target(Resources.INGRESSES, key)));
        return all;
    }

    private Requeue reconcile(Target target) {
        if (target.resource.equals(Resources.SERVICES)) {
            Service service = services.get(target.key);
            if (service != null && !service.unbalancedAddress().isEmpty()) {
                give(target, addressFor(service.unbalancedAddress()));
            }
            return Requeue.NONE;
        }
        CachedObject ingress = ingresses.get(target.key);
        if (ingress != null && ingress.tree().path("status").path("loadBalancer").path("ingress").isEmpty()) {
            give(target, INGRESS_ADDRESS);
        }
        return Requeue.NONE;
    }

    private void give(Target target, String address) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("status").putObject("loadBalancer").putArray("ingress").addObject().put("ip", address);
        ApiPath path = ApiPath.of(target.resource).in(target.key.namespace()).named(target.key.name()).sub("status");
        ApiErrors.ignoreNotFound(() -> context.client().patch(path, PatchType.MERGE, patch));
    }

    /**
     * Derives a load balancer address from a cluster IP by replacing its network prefix. The result is unique for
     * service CIDRs up to /16.
     */
    static String addressFor(String clusterIp) {
        Cidr address = Cidr.ofAddress(clusterIp);
        Cidr network = address.isIpv4() ? NETWORK_4 : NETWORK_6;
        BigInteger host = address.first().mod(BigInteger.TWO.pow(network.bits() - network.prefix()));
        return new Cidr(network.first().add(host), network.bits(), network.bits()).address();
    }
}
