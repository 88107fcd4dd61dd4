package io.myriad.controller.nodeipam;

import java.util.ArrayList;
import java.util.List;

import io.micrometer.core.instrument.Tags;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Cidr;
import io.myriad.control.client.ApiObject;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;

/** Allocates a pod CIDR of each IP family to nodes that have none. */
public final class NodeIpamController implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(NodeIpamController.class);
    private static final int WORKERS = 30;

    /** The cached fields of a node. */
    private record RangedNode(String uid, boolean terminating, List<String> ranges) {}

    private final ControllerContext context;
    private final NodeIpamOptions options;
    private final EventRecorder events;
    private final Informer<RangedNode> nodes;
    private final ConsistencyStore<ObjectKey> writes = new ConsistencyStore<>();
    private final ControlLoop<ObjectKey> loop;
    /** One CIDR set per IP family, in the order of the options. Guarded by this. */
    private List<NodeRanges> ranges = List.of();

    public NodeIpamController(NodeIpamOptions options, ControllerContext context) {
        this.context = context;
        this.options = options;
        this.events = context.recorder("cidrAllocator");
        this.nodes = context.informers().own(InformerSpec.of(Resources.NODES, NodeIpamController::read));
        this.loop = ControlLoop.over(nodes, context, WORKERS, this::reconcile);
        // Upstream reports this metric for no other controller.
        context.registry().gauge("running_managed_controllers",
                Tags.of("name", "nodeipam", "manager", "kube-controller-manager"), loop,
                self -> self.isRunning() ? 1 : 0);
        nodes.addHandler(ControlLoop.enqueueing(loop));
        nodes.addHandler(new InformerHandler<>() {
            @Override
            public void deleted(ObjectKey key, RangedNode last) {
                writes.forget(key);
                mark(key, last.ranges, false);
            }
        });
    }

    private static RangedNode read(ApiObject node) {
        List<String> ranges = new ArrayList<>(1);
        node.tree().path("spec").path("podCIDRs").forEach(range -> ranges.add(range.asString("")));
        return new RangedNode(node.uid(), node.bytes().deletionSeconds() != 0, List.copyOf(ranges));
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    /** Rebuilds the allocated CIDRs from the nodes, since another replica may have been the leader before. */
    @Override
    public void start() {
        synchronized (this) {
            ranges = options.clusters().stream().map(NodeRanges::new).toList();
            options.services().forEach(service -> ranges.forEach(one -> one.mark(service, true)));
            nodes.keys().forEach(key -> {
                RangedNode node = nodes.get(key);
                if (node != null) {
                    mark(key, node.ranges, true);
                }
            });
        }
        loop.start();
    }

    private synchronized void mark(ObjectKey node, List<String> nodeRanges, boolean taken) {
        for (int i = 0; i < Math.min(nodeRanges.size(), ranges.size()); i++) {
            try {
                if (ranges.get(i).mark(Cidr.parse(nodeRanges.get(i)), taken)) {
                    continue;
                }
            } catch (IllegalArgumentException e) {
                // Logged below.
            }
            log.debug("Node {} has addresses from elsewhere: {}", node.name(), nodeRanges.get(i));
        }
    }

    /** Allocates a CIDR from each cluster CIDR. Returns none if one of them is exhausted. */
    private synchronized List<String> take() {
        List<Cidr> taken = new ArrayList<>();
        for (NodeRanges one : ranges) {
            one.take().ifPresent(taken::add);
            if (taken.size() <= ranges.indexOf(one)) {
                for (int i = 0; i < taken.size(); i++) {
                    ranges.get(i).mark(taken.get(i), false);
                }
                return List.of();
            }
        }
        return taken.stream().map(Cidr::toString).toList();
    }

    private Requeue reconcile(ObjectKey key) {
        RangedNode node = nodes.get(key);
        if (node == null || node.terminating) {
            return Requeue.NONE;
        }
        if (!node.ranges.isEmpty()) {
            mark(key, node.ranges, true);
            return Requeue.NONE;
        }
        if (!writes.seen(key)) {
            return Requeue.RETRY;
        }
        List<String> taken = take();
        if (taken.isEmpty()) {
            record(key, node, "CIDRNotAvailable");
            return Requeue.RETRY;
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("uid", node.uid);
        ArrayNode list = patch.putObject("spec").put("podCIDR", taken.getFirst()).putArray("podCIDRs");
        taken.forEach(list::add);
        try {
            ApiErrors.ignoreNotFound(() -> writes.wrote(key, nodes,
                    context.client().patch(ApiPath.of(Resources.NODES).named(key.name()), PatchType.STRATEGIC, patch)));
        } catch (StatusException e) {
            // Release only after a definite rejection. If the outcome is unknown, the CIDRs stay allocated until the
            // next start.
            mark(key, taken, false);
            record(key, node, "CIDRAssignmentFailed");
            throw e;
        }
        return Requeue.NONE;
    }

    private void record(ObjectKey key, RangedNode node, String status) {
        events.record(Event.normal(ObjectReference.of("v1", "Node", "", key.name(), node.uid, ""), status,
                "Node " + key.name() + " status is now: " + status));
    }
}
