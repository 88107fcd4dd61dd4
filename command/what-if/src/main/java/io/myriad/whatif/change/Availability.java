package io.myriad.whatif.change;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.ControllerInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.analysis.Workload;

/** Tracks the lowest number of ready pods of each workload. Pods that go in one step count as gone together. */
public final class Availability {
    /**
     * The worst moment of a workload.
     *
     * @param wave the first wave of an upgrade in which it occurred; 0 outside of one
     */
    public record Low(Workload workload, long readyBefore, long lowest, int wave) {}

    private final Map<Workload, Low> lows = new HashMap<>();
    private int wave;

    Availability(ClusterSnapshot before) {
        count(before, List.of()).forEach((workload, ready) -> lows.put(workload, new Low(workload, ready, ready, 0)));
    }

    void startWave(int number) {
        wave = number;
    }

    /** Records the moment in which these pods have stopped and none has been replaced. */
    void observe(ClusterSnapshot cluster, Collection<PodInfo> stopped) {
        Map<Workload, Long> ready = count(cluster, stopped);
        lows.replaceAll((workload, low) -> {
            ControllerInfo controller = cluster.controllers().get(workload);
            long now = ready.getOrDefault(workload, 0L);
            return now < low.lowest && (controller == null || now < controller.desired())
                    ? new Low(workload, low.readyBefore, now, wave)
                    : low;
        });
    }

    private static Map<Workload, Long> count(ClusterSnapshot cluster, Collection<PodInfo> stopped) {
        Set<String> uids = stopped.stream().map(PodInfo::uid).collect(Collectors.toSet());
        return cluster.pods().stream().filter(
                pod -> pod.management() != PodInfo.Management.NODE && cluster.isServing(pod)
                        && !uids.contains(pod.uid()))
                .collect(Collectors.groupingBy(cluster::workload, Collectors.counting()));
    }

    /** Returns the workloads that had fewer ready pods at some time, the worst first. */
    List<Low> lows() {
        return lows.values().stream().filter(low -> low.lowest < low.readyBefore).sorted(
                Comparator.comparingDouble((Low low) -> (double) low.lowest / low.readyBefore)
                        .thenComparing(Low::workload))
                .toList();
    }
}
