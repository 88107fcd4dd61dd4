package io.myriad.controller.resourcequota;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.Timestamps;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;
import io.myriad.controller.model.Pod;

/**
 * Counts the pods of each namespace that are alike for quotas, so that a recalculation examines each such group once
 * instead of each pod. Thread-safe.
 */
final class PodTally implements InformerHandler<Pod> {
    /**
     * What decides a pod's usage.
     *
     * @param spec see {@link Pod#quotaSpec}
     * @param deleted its deletion timestamp, or null
     */
    record Group(JsonNode spec, boolean finished, @Nullable Instant deleted, long gracePeriodSeconds) {
        static Group of(Pod pod) {
            return new Group(pod.quotaSpec(), pod.finished(), pod.meta().deleted(), pod.gracePeriodSeconds());
        }

        /** Returns a pod with the usage of each of the group. */
        JsonNode pod() {
            ObjectNode pod = JsonNodes.FACTORY.objectNode().set("spec", spec);
            pod.putObject("status").put("phase", finished ? "Succeeded" : "Running");
            if (deleted != null) {
                pod.putObject("metadata").put("deletionTimestamp", Timestamps.format(deleted))
                        .put("deletionGracePeriodSeconds", gracePeriodSeconds);
            }
            return pod;
        }
    }

    private final Map<String, Map<Group, Integer>> namespaces = new HashMap<>();

    /** Returns a snapshot of the number of pods in each group of a namespace. */
    synchronized Map<Group, Integer> of(String namespace) {
        return new HashMap<>(namespaces.getOrDefault(namespace, Map.of()));
    }

    @Override
    public synchronized void added(ObjectKey key, Pod now, boolean initial) {
        count(key.namespace(), Group.of(now), 1);
    }

    @Override
    public synchronized void updated(ObjectKey key, Pod before, Pod now) {
        Group from = Group.of(before);
        Group to = Group.of(now);
        if (!from.equals(to)) {
            count(key.namespace(), to, 1);
            count(key.namespace(), from, -1);
        }
    }

    @Override
    public synchronized void deleted(ObjectKey key, Pod last) {
        count(key.namespace(), Group.of(last), -1);
    }

    private void count(String namespace, Group group, int delta) {
        Map<Group, Integer> groups = namespaces.computeIfAbsent(namespace, _ -> new HashMap<>());
        groups.merge(group, delta, (before, more) -> before + more == 0 ? null : before + more);
        if (groups.isEmpty()) {
            namespaces.remove(namespace);
        }
    }
}
