package io.myriad.controller.podgc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.StatusException;
import io.myriad.api.tree.JsonNodes;
import io.myriad.control.client.ApiPath;
import io.myriad.control.client.DeleteOptions;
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
import io.myriad.controller.model.ClusterInformers;
import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;
import io.myriad.controller.pods.Disruption;

/** Collects garbage pods every 20 seconds, and immediately when an unscheduled pod starts terminating. */
public final class PodGarbageCollector implements LoopController {
    private static final Logger log = LoggerFactory.getLogger(PodGarbageCollector.class);
    private static final long PERIOD_MILLIS = 20_000;
    /** How long a node must be missing before its pods are deleted, since it may be about to register. */
    private static final long QUARANTINE_NANOS = TimeUnit.SECONDS.toNanos(40);
    private static final String SWEEP = "";

    private final ControllerContext context;
    private final int endedMax;
    private final Informer<Pod> pods;
    private final Informer<Node> nodes;
    private final Map<String, Long> missingSinceNanos = new HashMap<>();
    private final ControlLoop<String> loop;

    /** @param endedMax the number of terminated pods to retain, or 0 for all */
    public PodGarbageCollector(int endedMax, ControllerContext context) {
        this.context = context;
        this.endedMax = endedMax;
        this.pods = context.informers().pods();
        this.nodes = context.informers().nodes();
        this.loop = new ControlLoop<>(context, 1, () -> List.of(SWEEP), key -> sweep());
        pods.addHandler(new InformerHandler<>() {
            @Override
            public void updated(ObjectKey key, Pod before, Pod now) {
                if (now.nodeName().isEmpty() && now.meta().terminating() && !before.meta().terminating()) {
                    loop.enqueue(SWEEP);
                }
            }
        });
    }

    @Override
    public ControlLoop<?> loop() {
        return loop;
    }

    private Requeue sweep() {
        List<Pod> ending = pods.byIndex(ClusterInformers.ENDING_PODS, ClusterInformers.ENDING);
        for (Pod pod : Garbage.terminatedAboveThreshold(ending, endedMax)) {
            remove(pod, "");
        }
        for (Pod pod : ending) {
            if (Garbage.isStuckTerminating(pod, name -> nodes.get("", name))) {
                remove(pod, "");
            }
        }
        for (String node : goneNodes()) {
            for (Pod pod : pods.byIndex(ClusterInformers.PODS_BY_NODE, node)) {
                remove(pod, "PodGC: node no longer exists");
            }
        }
        return Requeue.after(PERIOD_MILLIS);
    }

    /**
     * Returns the nodes that have pods but have been missing for the quarantine time, as confirmed by the API server.
     */
    private Set<String> goneNodes() {
        long now = context.nanoTime().getAsLong();
        Set<String> gone = new TreeSet<>();
        Set<String> missing = new TreeSet<>();
        for (String name : pods.indexKeys(ClusterInformers.PODS_BY_NODE)) {
            if (nodes.get("", name) == null) {
                missing.add(name);
                long since = missingSinceNanos.computeIfAbsent(name, any -> now);
                if (now - since >= QUARANTINE_NANOS && !existsAtServer(name)) {
                    gone.add(name);
                }
            }
        }
        missingSinceNanos.keySet().retainAll(missing);
        return gone;
    }

    private boolean existsAtServer(String node) {
        return context.client().find(ApiPath.of(Resources.NODES).named(node)) != null;
    }

    /** Deletes a pod. A failure is only logged and retried in the next sweep, so that it does not block other pods. */
    private void remove(Pod pod, String disruption) {
        try {
            end(pod, disruption);
        } catch (StatusException e) {
            log.warn("Failed to delete pod {}: {}", pod.meta().key(), e.getMessage());
        }
    }

    /**
     * Force-deletes a pod. An unfinished pod is marked Failed first, so that its controller and watchers see a terminal
     * phase.
     */
    private void end(Pod pod, String disruption) {
        ApiPath path = ApiPath.of(Resources.PODS).in(pod.meta().namespace()).named(pod.meta().name());
        ApiErrors.ignoreNotFound(() -> {
            if (!pod.finished()) {
                ObjectNode patch = JsonNodes.FACTORY.objectNode();
                patch.putObject("metadata").put("uid", pod.meta().uid());
                ObjectNode status = patch.putObject("status").put("phase", "Failed");
                if (!disruption.isEmpty()) {
                    status.putArray("conditions")
                            .add(new Disruption("DeletionByPodGC", disruption).condition(pod,
                                    context.clock().instant()));
                }
                context.client().patch(path.sub("status"), PatchType.STRATEGIC, patch);
            }
            context.client().delete(path, DeleteOptions.ofUid(pod.meta().uid()).withGracePeriodSeconds(0));
        });
    }
}
