package io.myriad.dashboard.cluster;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.myriad.analysis.PodInfo;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/** Sums over all pods that each change adjusts, so that no update of a page has to visit healthy pods. Thread-safe. */
final class PodTotals implements InformerHandler<PodState> {
    /** The totals at one time. */
    record Snapshot(Map<PodState.Group, Integer> counts, Map<String, Usage> byNode, List<PodState> unhealthy) {}

    private final Map<PodState.Group, Integer> counts = new EnumMap<>(PodState.Group.class);
    private final Map<String, Usage> byNode = new HashMap<>();
    private final Map<ObjectKey, PodState> unhealthy = new HashMap<>();

    @Override
    public synchronized void added(ObjectKey key, PodState now, boolean initial) {
        count(now, 1);
        if (!now.isHealthy()) {
            unhealthy.put(key, now);
        }
    }

    @Override
    public synchronized void updated(ObjectKey key, PodState before, PodState now) {
        deleted(key, before);
        added(key, now, false);
    }

    @Override
    public synchronized void deleted(ObjectKey key, PodState last) {
        count(last, -1);
        unhealthy.remove(key);
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(new EnumMap<>(counts), new HashMap<>(byNode), List.copyOf(unhealthy.values()));
    }

    private void count(PodState pod, int sign) {
        counts.merge(pod.group(), sign, (sum, change) -> sum + change == 0 ? null : sum + change);
        PodInfo info = pod.info();
        if (!info.node().isEmpty() && info.phase() != PodInfo.Phase.ENDED) {
            byNode.merge(info.node(), Usage.of(info.requests()).times(sign), Usage::plus);
            byNode.remove(info.node(), Usage.NONE);
        }
    }
}
