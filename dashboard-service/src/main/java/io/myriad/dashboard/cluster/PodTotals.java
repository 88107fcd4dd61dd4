package io.myriad.dashboard.cluster;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.myriad.analysis.PodInfo;
import io.myriad.control.informer.InformerHandler;
import io.myriad.control.informer.ObjectKey;

/** Sums over all pods that each change adjusts, so that no update of a page has to visit healthy pods. Thread-safe. */
final class PodTotals implements InformerHandler<PodState> {
    /** The totals at one time. The standalone pods are the healthy ones that belong to no workload. */
    record Snapshot(Map<PodState.Group, Integer> counts, Map<String, Usage> byNode, List<PodState> unhealthy,
            Set<String> namespaces, Rows<WorkloadRow> standalone,
            Map<WorkloadState.Health, Integer> standaloneCounts) {}

    private final Map<PodState.Group, Integer> counts = new EnumMap<>(PodState.Group.class);
    private final Map<String, Usage> byNode = new HashMap<>();
    private final Map<ObjectKey, PodState> unhealthy = new HashMap<>();
    private final Map<String, Integer> byNamespace = new HashMap<>();
    private final Set<PodState> standalone = new TreeSet<>(
            Comparator.comparing(PodState::group).thenComparing(pod -> pod.info().key()));
    private final Map<WorkloadState.Health, Integer> standaloneCounts = new EnumMap<>(WorkloadState.Health.class);

    @Override
    public synchronized void added(ObjectKey key, PodState now, boolean initial) {
        count(now, 1);
        if (!now.isHealthy()) {
            unhealthy.put(key, now);
        } else if (now.isStandalone()) {
            standalone.add(now);
            adjust(standaloneCounts, row(now).health(), 1);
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
        if (last.isStandalone() && standalone.remove(last)) {
            adjust(standaloneCounts, row(last).health(), -1);
        }
    }

    synchronized Snapshot snapshot() {
        return new Snapshot(new EnumMap<>(counts), new HashMap<>(byNode), List.copyOf(unhealthy.values()),
                Set.copyOf(byNamespace.keySet()),
                new Rows<>(standalone.stream().limit(Rows.ROWS_MAX).map(PodTotals::row).toList(), standalone.size()),
                new EnumMap<>(standaloneCounts));
    }

    private static WorkloadRow row(PodState healthy) {
        return WorkloadRow.of(Diagnosis.healthy(healthy));
    }

    private static <K> void adjust(Map<K, Integer> sums, K key, int sign) {
        sums.merge(key, sign, (sum, change) -> sum + change == 0 ? null : sum + change);
    }

    private void count(PodState pod, int sign) {
        adjust(counts, pod.group(), sign);
        adjust(byNamespace, pod.info().key().namespace(), sign);
        PodInfo info = pod.info();
        if (!info.node().isEmpty() && info.phase() != PodInfo.Phase.ENDED) {
            byNode.merge(info.node(), Usage.of(info.requests()).times(sign), Usage::plus);
            byNode.remove(info.node(), Usage.NONE);
        }
    }
}
