package io.myriad.controller.tainteviction;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.myriad.control.events.Event;
import io.myriad.control.events.EventRecorder;
import io.myriad.control.events.ObjectReference;
import io.myriad.control.informer.Informer;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.control.queue.Requeue;
import io.myriad.controller.loop.ControlLoop;
import io.myriad.controller.loop.ControllerContext;
import io.myriad.controller.loop.LoopController;
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Disruption;
import io.myriad.model.taint.Taint;

/** Watches NoExecute taints, and deletes pods that do not tolerate them or whose toleration has expired. */
public final class TaintEvictionController implements LoopController {
    private static final int WORKERS = 16;
    private static final Disruption DISRUPTION = new Disruption("DeletionByTaintManager",
            "Taint manager: deleting due to NoExecute taint");

    private final ControllerContext context;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final EventRecorder recorder;
    /** The pods with a scheduled eviction, and when it was first noticed. */
    private final Map<ObjectKey, Instant> scheduled = new ConcurrentHashMap<>();
    private final ControlLoop<ObjectKey> loop;

    public TaintEvictionController(ControllerContext context) {
        this.context = context;
        this.pods = context.informers().pods();
        this.nodes = context.informers().nodes();
        this.recorder = context.recorder(context.name());
        this.loop = new ControlLoop<>(context, WORKERS, this::podsOnTaintedNodes, this::reconcile);
        nodes.addHandler(new NodeHandler());
        pods.addHandler(new PodHandler());
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    @Override
    public CompletableFuture<Void> stop(long graceMillis) {
        return LoopController.super.stop(graceMillis).whenComplete((done, error) -> scheduled.clear());
    }

    private List<ObjectKey> podsOnTaintedNodes() {
        List<ObjectKey> keys = new ArrayList<>();
        for (Node node : nodes.values()) {
            if (!noExecute(node.taints()).isEmpty()) {
                pods.byIndex(ClusterInformers.PODS_BY_NODE, node.meta().name())
                        .forEach(pod -> keys.add(pod.meta().key()));
            }
        }
        return keys;
    }

    private static List<Taint> noExecute(List<Taint> taints) {
        return taints.stream().filter(taint -> taint.effect() == Taint.Effect.NO_EXECUTE).toList();
    }

    private final class NodeHandler implements InformerHandler<Node> {
        @Override
        public void updated(ObjectKey key, Node before, Node now) {
            if (!noExecute(before.taints()).equals(noExecute(now.taints()))) {
                pods.byIndex(ClusterInformers.PODS_BY_NODE, key.name())
                        .forEach(pod -> loop.enqueue(pod.meta().key()));
            }
        }

        @Override
        public void added(ObjectKey key, Node now, boolean initial) {
            if (!initial && !noExecute(now.taints()).isEmpty()) {
                pods.byIndex(ClusterInformers.PODS_BY_NODE, key.name())
                        .forEach(pod -> loop.enqueue(pod.meta().key()));
            }
        }
    }

    private final class PodHandler implements InformerHandler<Pod> {
        @Override
        public void added(ObjectKey key, Pod now, boolean initial) {
            if (!initial) {
                wake(key, now);
            }
        }

        @Override
        public void updated(ObjectKey key, Pod before, Pod now) {
            if (!before.nodeName().equals(now.nodeName()) || !before.tolerations().equals(now.tolerations())) {
                wake(key, now);
            }
        }

        @Override
        public void deleted(ObjectKey key, Pod last) {
            scheduled.remove(key);
        }

        private void wake(ObjectKey key, Pod pod) {
            Node node = pod.nodeName().isEmpty() ? null : nodes.get("", pod.nodeName());
            if (node != null && !noExecute(node.taints()).isEmpty() || scheduled.containsKey(key)) {
                loop.enqueue(key);
            }
        }
    }

    private Requeue reconcile(ObjectKey key) {
        Pod pod = pods.get(key);
        if (pod == null || pod.meta().terminating()) {
            scheduled.remove(key);
            return Requeue.NONE;
        }
        Node node = nodes.get("", pod.nodeName());
        Instant now = context.clock().instant();
        Instant noticed = scheduled.getOrDefault(key, now);
        Instant deadline = node == null ? null : Eviction.deadline(pod, node.taints(), noticed);
        if (deadline == null) {
            if (scheduled.remove(key) != null) {
                record(key, "Cancelling deletion of Pod ");
            }
            return Requeue.NONE;
        }
        if (deadline.isAfter(now)) {
            scheduled.put(key, noticed);
            return Requeue.after(Math.max(1, Duration.between(now, deadline).toMillis()));
        }
        record(key, "Marking for deletion Pod ");
        DISRUPTION.evict(pod, context.client(), now);
        scheduled.remove(key);
        return Requeue.NONE;
    }

    private void record(ObjectKey key, String what) {
        recorder.record(Event.normal(ObjectReference.of("v1", "Pod", key.namespace(), key.name(), "", ""),
                "TaintManagerEviction", what + key));
    }
}
