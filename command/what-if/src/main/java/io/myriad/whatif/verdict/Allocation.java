package io.myriad.whatif.verdict;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.analysis.Amounts;
import io.myriad.analysis.ClusterSnapshot;
import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;

/** The requested and allocatable resources of the schedulable nodes of one pool in one zone. */
public record Allocation(String pool, String zone, Totals before, Totals after) {
    /** An amount of a resource. */
    public record Share(long requested, long allocatable) {}

    /**
     * The sums over some nodes.
     *
     * @param strandedGpus the free GPUs of nodes on which none of the cluster's pods with GPUs would fit
     */
    public record Totals(int nodes, Share cpuMillis, Share memoryBytes, Share pods, Share gpus, long strandedGpus) {}

    private record Group(String pool, String zone) {}

    public static List<Allocation> compare(ClusterSnapshot before, ClusterSnapshot after) {
        Map<Group, Totals> first = totals(before);
        Map<Group, Totals> second = totals(after);
        Totals none = sum(List.of(), Map.of(), Set.of());
        return Stream.concat(first.keySet().stream(), second.keySet().stream()).distinct()
                .sorted(Comparator.comparing(Group::pool).thenComparing(Group::zone))
                .map(group -> new Allocation(group.pool,
                        group.zone, first.getOrDefault(group, none), second.getOrDefault(group, none)))
                .toList();
    }

    private static Map<Group, Totals> totals(ClusterSnapshot cluster) {
        Map<String, Amounts> requests = cluster.requestsByNode(pod -> true);
        Set<Amounts> gpuShapes = cluster.pods().stream().filter(PodInfo::isActive).map(PodInfo::requests).distinct()
                .filter(shape -> shape.gpus() > 0).collect(Collectors.toSet());
        return cluster.nodes().values().stream().filter(NodeInfo::isSchedulable)
                .collect(Collectors.groupingBy(node -> new Group(node.pool(), node.zone()),
                        Collectors.collectingAndThen(Collectors.toList(), nodes -> sum(nodes, requests, gpuShapes))));
    }

    private static Totals sum(List<NodeInfo> nodes, Map<String, Amounts> requests, Set<Amounts> gpuShapes) {
        Amounts requested = Amounts.NONE;
        Amounts allocatable = Amounts.NONE;
        long stranded = 0;
        for (NodeInfo node : nodes) {
            Amounts used = requests.getOrDefault(node.name(), Amounts.NONE);
            Amounts free = node.allocatable().minus(used);
            requested = requested.plus(used);
            allocatable = allocatable.plus(node.allocatable());
            boolean usable = gpuShapes.isEmpty()
                    ? Stream.of("cpu", "memory", "pods").allMatch(name -> free.amount(name) > 0)
                    : gpuShapes.stream().anyMatch(shape -> shape.fitsInto(free));
            stranded += usable ? 0 : Math.max(0, free.gpus());
        }
        return new Totals(nodes.size(), share("cpu", requested, allocatable), share("memory", requested, allocatable),
                share("pods", requested, allocatable), new Share(requested.gpus(), allocatable.gpus()), stranded);
    }

    private static Share share(String resource, Amounts requested, Amounts allocatable) {
        return new Share(requested.amount(resource), allocatable.amount(resource));
    }
}
