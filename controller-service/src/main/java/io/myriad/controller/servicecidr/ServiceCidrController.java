package io.myriad.controller.servicecidr;

import java.time.Duration;

import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Cidr;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/** Blocks the deletion of a ServiceCIDR while it has allocated IPs that no other ServiceCIDR covers. */
public final class ServiceCidrController implements LoopController {
    private static final String READY = "Kubernetes Service CIDR is ready";
    private static final String IN_USE = "There are still IPAddresses referencing the ServiceCIDR, please remove them or "
            + "create a new ServiceCIDR";
    /** Gives all API servers time to observe the deletion before the finalizer is removed. */
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final int WORKERS = 5;

    private final ControllerContext context;
    private final Informer<ServiceRange> ranges;
    private final Informer<Cidr> addresses;
    private final ControlLoop<ObjectKey> loop;

    public ServiceCidrController(ControllerContext context) {
        this.context = context;
        this.ranges = context.informers()
                .own(InformerSpec.of(Resources.SERVICE_CIDRS, object -> ServiceRange.of(object.tree())));
        this.addresses = context.informers()
                .own(InformerSpec.of(Resources.IP_ADDRESSES, object -> Cidr.ofAddress(object.name()))
                        .select(Selection.labels("ipaddress.kubernetes.io/managed-by=ipallocator.k8s.io")));
        this.loop = ControlLoop.over(ranges, context, WORKERS, this::reconcile);
        ranges.addHandler(InformerHandler.ofKey(changed -> {
            loop.enqueue(changed);
            wakeDeleted();
        }));
        addresses.addHandler(new InformerHandler<>() {
            @Override
            public void deleted(ObjectKey key, Cidr last) {
                wakeDeleted();
            }
        });
    }

    private void wakeDeleted() {
        ranges.values().stream().filter(range -> range.deleted() != null)
                .forEach(range -> loop.enqueue(ObjectKey.of(range.name())));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue reconcile(ObjectKey key) {
        ServiceRange range = ranges.get(key);
        if (range == null) {
            return Requeue.NONE;
        }
        if (range.deleted() == null) {
            if (!range.protectedByFinalizer()) {
                patchFinalizer(range, "finalizers");
            }
            report(range, "True", "", READY);
            return Requeue.NONE;
        }
        if (!range.canBeDeleted(ranges.values(), addresses.values())) {
            report(range, "False", "Terminating", IN_USE);
            return Requeue.NONE;
        }
        long left = Duration.between(context.clock().instant(), range.deleted().plus(GRACE)).toMillis();
        if (left > 0) {
            return Requeue.after(left);
        }
        if (range.protectedByFinalizer()) {
            patchFinalizer(range, "$deleteFromPrimitiveList/finalizers");
        }
        return Requeue.NONE;
    }

    private void patchFinalizer(ServiceRange range, String directive) {
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").putArray(directive).add(ServiceRange.FINALIZER);
        ApiErrors.ignoreNotFound(() -> context.client().patch(path(range), PatchType.STRATEGIC, patch));
    }

    private void report(ServiceRange range, String status, String reason, String message) {
        if (range.ready().equals(status + " " + message)) {
            return;
        }
        ObjectNode applied = JsonNodes.FACTORY.objectNode()
                .put("apiVersion", Resources.SERVICE_CIDRS.apiVersion()).put("kind", "ServiceCIDR");
        applied.putObject("metadata").put("name", range.name());
        applied.putObject("status").putArray("conditions").addObject().put("type", "Ready").put("status", status)
                .put("reason", reason).put("message", message)
                .put("lastTransitionTime", Timestamps.format(context.clock().instant()));
        ApiErrors.ignoreNotFound(
                () -> context.client().apply(path(range).sub("status"), context.name(), true, applied));
    }

    private static ApiPath path(ServiceRange range) {
        return ApiPath.of(Resources.SERVICE_CIDRS).named(range.name());
    }
}
