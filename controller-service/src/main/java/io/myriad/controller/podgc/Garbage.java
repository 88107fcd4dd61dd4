package io.myriad.controller.podgc;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.myriad.controller.model.Node;
import io.myriad.controller.model.Pod;

/** Selects the pods that pod garbage collection deletes. */
final class Garbage {
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

    private Garbage() {}

    /**
     * Returns the terminated pods above the threshold, evicted ones first and then the oldest; none if the threshold is
     * 0.
     */
    static List<Pod> terminatedAboveThreshold(Collection<Pod> pods, int keptMax) {
        if (keptMax == 0) {
            return List.of();
        }
        List<Pod> ended = new ArrayList<>();
        for (Pod pod : pods) {
            if (pod.finished()) {
                ended.add(pod);
            }
        }
        int surplus = ended.size() - keptMax;
        if (surplus <= 0) {
            return List.of();
        }
        ended.sort(Comparator.comparing((Pod pod) -> !pod.evicted()).thenComparing(pod -> pod.meta().created())
                .thenComparing(pod -> pod.meta().name()));
        return ended.subList(0, surplus);
    }

    /**
     * Whether a pod is terminating but no kubelet will finish its deletion: it is unscheduled or its node is out of
     * service.
     *
     * @param nodes looks up a node by name
     */
    static boolean isStuckTerminating(Pod pod, Function<String, @Nullable Node> nodes) {
        if (!pod.meta().terminating()) {
            return false;
        }
        if (pod.nodeName().isEmpty()) {
            return true;
        }
        Node node = nodes.apply(pod.nodeName());
        return node != null && !node.isReady()
                && node.taints().stream().anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE));
    }
}
