package io.myriad.controller.nodelifecycle;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.micrometer.core.instrument.Gauge;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.client.ApiClient;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.PatchType;
import io.myriad.control.client.Resources;
import io.myriad.control.client.Selection;
import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.InformerSpec;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ApiErrors;
import io.myriad.controller.loop.ConsistencyStore;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.Controller;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;
import io.myriad.model.taint.Taint;
import io.myriad.process.LogMarkers;

/**
 * Monitors the Leases and statuses of nodes. A node without a heartbeat for the grace period gets the conditions
 * Unknown; conditions become taints, at the rate that {@link Zones} allows, and the node's pods are marked as not
 * ready.
 *
 * <p>Each node is checked when it changes and when its grace period would end. Before a node is marked Unknown, its
 * Lease is read from the API server, so that a stalled watch never takes nodes down.
 */
public final class NodeLifecycleController implements Controller {
    private static final Logger log = LoggerFactory.getLogger(NodeLifecycleController.class);
    private static final String LEASE_NAMESPACE = "kube-node-lease";
    private static final String ALL = "";
    private static final int WORKERS = 16;
    /** Missing this many consecutive monitor periods means that the process was suspended. */
    private static final int MISSED_MONITOR_PERIODS = 4;
    /** Nodes whose grace periods end within this window are checked together, which saves thousands of wake-ups. */
    private static final long CHECKS_TOGETHER_NANOS = 500_000_000;
    private static final List<String> KUBELET_CONDITIONS = List.of("Ready", "MemoryPressure", "DiskPressure",
            "PIDPressure");
    /** Maps stable labels to the deprecated beta labels that are kept in sync with them. */
    private static final Map<String, String> OLD_LABELS = Map.of("kubernetes.io/os", "beta.kubernetes.io/os",
            "kubernetes.io/arch", "beta.kubernetes.io/arch");

    private final ControllerContext context;
    private final NodeLifecycleOptions options;
    private final Informer<Node> nodes;
    private final Informer<Pod> pods;
    private final Informer<String> leases;
    private final EventRecorder recorder;
    private final Heartbeats heartbeats;
    private final EvictionRateLimiter rateLimiter = new EvictionRateLimiter();
    private final ConsistencyStore<String> writes = new ConsistencyStore<>();
    private final ControlLoop<String> loop;
    private final ControlLoop<String> zoneLoop;
    private final ZoneMetrics metrics;
    private volatile Zones zones;
    private volatile boolean leading;

    public NodeLifecycleController(NodeLifecycleOptions options, ControllerContext context) {
        this.context = context;
        this.options = options;
        this.nodes = context.informers().nodes();
        this.pods = context.informers().pods();
        // Only changes matter, so only a Lease's resource version is cached. Watching metadata in all namespaces shares
        // the garbage collector's watch.
        this.leases = context.informers().own(InformerSpec.<String>of(Resources.LEASES,
                object -> object.namespace().equals(LEASE_NAMESPACE) ? object.resourceVersion() : null)
                .select(Selection.METADATA));
        this.recorder = context.recorder("node-controller");
        this.heartbeats = new Heartbeats(context.nanoTime(),
                TimeUnit.MILLISECONDS.toNanos(MISSED_MONITOR_PERIODS * options.monitorPeriodMillis()),
                TimeUnit.MILLISECONDS.toNanos(options.monitorPeriodMillis()),
                TimeUnit.MILLISECONDS.toNanos(options.monitorGracePeriodMillis() / 2));
        this.metrics = new ZoneMetrics(context.registry());
        this.zones = Zones.of(List.of(), options);
        this.loop = new ControlLoop<>(context, WORKERS, () -> nodes.keys().stream().map(ObjectKey::name).toList(),
                this::reconcile);
        this.zoneLoop = new ControlLoop<>(context.named(context.name() + "-zones"), 1, () -> List.of(ALL),
                key -> updateZoneStates());
        Gauge.builder("myriad_node_heartbeats_late", () -> leading && heartbeats.isOverloaded() ? 1 : 0)
                .register(context.registry());
        leases.addHandler(heartbeats.ofLeases());
        nodes.addHandler(heartbeats.ofNodes());
        nodes.addHandler(new NodeHandler());
        pods.addHandler(new PodHandler());
    }

    @Override
    public String name() {
        return context.name();
    }

    @Override
    public void start() {
        zones = Zones.of(nodes.values(), options);
        heartbeats.begin();
        leading = true;
        nodes.values().forEach(this::registered);
        loop.start();
        zoneLoop.start();
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        leading = false;
        return CompletableFuture.allOf(loop.stop(graceMillis), zoneLoop.stop(graceMillis));
    }

    /** Records a RegisteredNode event. As upstream, each new leader does so for every node. */
    private void registered(Node node) {
        recorder.record(Event.normal(node.reference(), "RegisteredNode",
                "Node " + node.meta().name() + " event: Registered Node " + node.meta().name() + " in Controller"));
    }

    private final class NodeHandler implements InformerHandler<Node> {
        @Override
        public void added(ObjectKey key, Node now, boolean initial) {
            if (leading) {
                registered(now);
            }
            if (!initial) {
                loop.enqueue(key.name());
            }
        }

        @Override
        public void updated(ObjectKey key, Node before, Node now) {
            if (!before.conditions().equals(now.conditions()) || !before.taints().equals(now.taints())
                    || before.unschedulable() != now.unschedulable()
                    || !before.meta().labels().equals(now.meta().labels())) {
                loop.enqueue(key.name());
            }
        }

        @Override
        public void deleted(ObjectKey key, Node last) {
            recorder.record(Event.normal(last.reference(), "RemovingNode",
                    "Node " + key.name() + " event: Removing Node " + key.name() + " from Controller"));
        }
    }

    /** Handles pods that become ready on a node that is not ready, due to a late status update from its kubelet. */
    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void added(ObjectKey key, Pod now, boolean initial) {
            wake(now);
        }

        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (now.ready() && !before.ready()) {
                wake(now);
            }
        }

        private void wake(Pod pod) {
            Node node = pod.ready() ? nodes.get("", pod.nodeName()) : null;
            if (node != null && !NodeTaints.noExecuteTaintKey(node).isEmpty()) {
                loop.enqueue(pod.nodeName());
            }
        }
    }

    /** Recomputes the state of all zones, once per monitor period. */
    private Requeue updateZoneStates() {
        heartbeats.awake();
        heartbeats.checkOverload();
        heartbeats.watching(context.informers().isCurrent(leases));
        Zones before = zones;
        Zones now = Zones.of(nodes.values(), options);
        zones = now;
        metrics.surveyed(now);
        if (now.allFullyDisrupted() != before.allFullyDisrupted()) {
            if (now.allFullyDisrupted()) {
                log.warn("No node is ready, suspending evictions");
            } else {
                log.info("Some nodes are ready again, resuming evictions");
                heartbeats.restart();
            }
            nodes.keys().forEach(key -> loop.enqueue(key.name()));
        }
        return Requeue.after(options.monitorPeriodMillis());
    }

    private Requeue reconcile(String name) {
        Node node = nodes.get("", name);
        if (node == null) {
            writes.forget(name);
            return Requeue.NONE;
        }
        if (!writes.seen(name)) {
            return Requeue.RETRY;
        }
        long graceNanos = TimeUnit.MILLISECONDS.toNanos(options.monitorGracePeriodMillis());
        long silentNanos = heartbeats.silentNanos(name);
        boolean lost = silentNanos >= graceNanos;
        if (lost && needsMark(node)) {
            if (leaseIsNewerAtServer(name) || heartbeats.silentNanos(name) < graceNanos) {
                return Requeue.RETRY;
            }
            markUnknown(name, node);
            return Requeue.RETRY; // continues once the informer has observed the write
        }
        Requeue again = taint(name, node);
        if (!NodeTaints.noExecuteTaintKey(node).isEmpty()) {
            markPodsNotReady(name);
        }
        reconcileLabels(name, node);
        return lost ? again : again.orEarlier(Requeue.after(untilCheck(graceNanos - silentNanos)));
    }

    /** Returns the delay in milliseconds for checking a node whose grace period ends after the given time. */
    private long untilCheck(long leftNanos) {
        long endNanos = context.nanoTime().getAsLong() + leftNanos;
        long laterNanos = CHECKS_TOGETHER_NANOS - Math.floorMod(endNanos, CHECKS_TOGETHER_NANOS);
        return TimeUnit.NANOSECONDS.toMillis(leftNanos + laterNanos) + 1;
    }

    private static boolean needsMark(Node node) {
        for (String type : KUBELET_CONDITIONS) {
            Node.Condition condition = node.conditions().get(type);
            if (condition == null || !condition.status().equals("Unknown")) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the API server has a newer Lease than the cache, which means that the watch is behind and the node is
     * alive.
     */
    private boolean leaseIsNewerAtServer(String name) {
        long askedNanos = context.nanoTime().getAsLong();
        boolean answered = false;
        try {
            String there = context.client()
                    .get(ApiPath.of(Resources.LEASES).in(LEASE_NAMESPACE).named(name)).path("metadata")
                    .path("resourceVersion").asString("");
            answered = true;
            String here = leases.get(LEASE_NAMESPACE, name);
            if (!there.equals(here)) {
                log.warn(LogMarkers.MAY_FLOOD, "Lease watch is behind, skipping the health check of node {}", name);
                return true;
            }
        } catch (StatusException e) {
            answered = e.status().reason() == StatusReason.NOT_FOUND;
            if (!answered) {
                throw e;
            }
        } finally {
            heartbeats.answered(askedNanos, answered);
        }
        return false;
    }

    private void markUnknown(String name, Node node) {
        String now = Timestamps.format(context.clock().instant());
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("resourceVersion", node.meta().resourceVersion());
        ArrayNode conditions = patch.putObject("status").putArray("conditions");
        for (String type : KUBELET_CONDITIONS) {
            Node.Condition known = node.conditions().get(type);
            if (known == null) {
                conditions.addObject().put("type", type).put("status", "Unknown")
                        .put("reason", "NodeStatusNeverUpdated").put("message", "Kubelet never posted node status.")
                        .put("lastHeartbeatTime", Timestamps.format(node.meta().created()))
                        .put("lastTransitionTime", now);
            } else if (!known.status().equals("Unknown")) {
                conditions.addObject().put("type", type).put("status", "Unknown").put("reason", "NodeStatusUnknown")
                        .put("message", "Kubelet stopped posting node status.").put("lastTransitionTime", now);
            }
        }
        log.warn("Node {} has not sent a heartbeat for {} s, setting its conditions to Unknown", name,
                TimeUnit.NANOSECONDS.toSeconds(heartbeats.silentNanos(name)));
        writes.wrote(name, nodes, context.client().patch(ApiPath.of(Resources.NODES).named(name).sub("status"),
                PatchType.STRATEGIC, patch));
        if (node.isReady()) {
            recorder.record(Event.normal(node.reference(), "NodeNotReady",
                    "Node " + name + " status is now: NodeNotReady"));
        }
    }

    /**
     * Reconciles a node's taints with its conditions. Returns the requeue delay if the eviction rate limit defers a
     * taint.
     */
    private Requeue taint(String name, Node node) {
        boolean lost = !NodeTaints.noExecuteTaintKey(node).isEmpty();
        boolean noExecute = false;
        long again = 0;
        if (lost && !zones.allFullyDisrupted()) {
            noExecute = NodeTaints.hasNoExecuteTaint(node);
            if (!noExecute) {
                again = rateLimiter.admit(node.zone(), zones.evictionsPerSecond(node.zone()),
                        context.nanoTime().getAsLong());
                noExecute = again == 0;
            }
        }
        Instant now = context.clock().instant();
        List<Taint> wanted = NodeTaints.wanted(node, noExecute, now);
        if (wanted.equals(node.taints())) {
            return Requeue.after(again);
        }
        ObjectNode patch = JsonNodes.FACTORY.objectNode();
        patch.putObject("metadata").put("resourceVersion", node.meta().resourceVersion());
        ArrayNode taints = patch.putObject("spec").putArray("taints");
        for (Taint taint : wanted) {
            ObjectNode one = taints.addObject().put("key", taint.key()).put("effect", taint.effect().text());
            if (!taint.value().isEmpty()) {
                one.put("value", taint.value());
            }
            if (taint.timeAdded() != null) {
                one.put("timeAdded", Timestamps.format(taint.timeAdded()));
            }
        }
        writes.wrote(name, nodes,
                context.client().patch(ApiPath.of(Resources.NODES).named(name), PatchType.MERGE, patch));
        if (noExecute && !NodeTaints.hasNoExecuteTaint(node)) {
            metrics.evicted(node.zone());
        }
        return Requeue.after(again);
    }

    private void markPodsNotReady(String name) {
        List<CompletableFuture<ObjectNode>> asked = new ArrayList<>();
        for (Pod pod : pods.byIndex(ClusterInformers.PODS_BY_NODE, name)) {
            if (!pod.ready()) {
                continue;
            }
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("metadata").put("uid", pod.meta().uid());
            patch.putObject("status").putArray("conditions").addObject().put("type", "Ready").put("status", "False")
                    .put("lastTransitionTime", Timestamps.format(context.clock().instant()));
            recorder.record(Event.warning(pod.reference(), "NodeNotReady", "Node is not ready"));
            asked.add(context.client().patchAsync(ApiPath.of(Resources.PODS).in(pod.meta().namespace())
                    .named(pod.meta().name()).sub("status"), PatchType.STRATEGIC, patch));
        }
        for (CompletableFuture<ObjectNode> one : asked) {
            ApiErrors.ignoreNotFound(() -> writes.wrote(name, pods, ApiClient.await(one)));
        }
    }

    private void reconcileLabels(String name, Node node) {
        ObjectNode labels = JsonNodes.FACTORY.objectNode();
        OLD_LABELS.forEach((label, old) -> {
            String value = node.meta().labels().get(label);
            if (value != null && !value.equals(node.meta().labels().get(old))) {
                labels.put(old, value);
            }
        });
        if (!labels.isEmpty()) {
            ObjectNode patch = JsonNodes.FACTORY.objectNode();
            patch.putObject("metadata").set("labels", labels);
            writes.wrote(name, nodes,
                    context.client().patch(ApiPath.of(Resources.NODES).named(name), PatchType.MERGE, patch));
        }
    }
}
