package io.myriad.scheduler.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.myriad.api.selector.NodeRequirement;
import io.myriad.model.taint.Toleration;
import io.myriad.scheduler.model.AffinityTerm;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;
import io.myriad.scheduler.model.Resources;

/**
 * The nodes for whose room waiting pods compete. It reserves {@value #MARGIN} times the requests of all those pods on
 * the nodes that they select. If that fails for some pods, every node that is large enough for them is contested.
 */
public final class Contention {
    /** Leaves room for the constraints that are not modelled, such as spreading, and for changes since the calculation. */
    private static final int MARGIN = 2;
    /** If the calculation would examine more nodes than this, all nodes count as contested. */
    private static final int VISITS_MAX = 1_000_000;

    /** What decides where a pod has room. */
    private record Demand(NodeRequirement nodes, List<Toleration> tolerations, Resources requests) {
        /** The demands with the fewest nodes reserve first. */
        int rank() {
            return nodes.names() != null ? 0 : nodes.isNone() ? 2 : 1;
        }

        boolean admits(Node node) {
            return nodes.matches(node.name(), node.labels()) && Toleration.allowsScheduling(tolerations, node.taints());
        }
    }

    /** What is neither used nor reserved on a node. */
    private static final class Room {
        long pods;
        long milliCpu;
        long memoryBytes;
        long ephemeralBytes;

        Room(NodeState node) {
            pods = (long) node.allowedPods - node.podCount;
            milliCpu = node.allocatableMilliCpu - node.usedMilliCpu;
            memoryBytes = node.allocatableMemoryBytes - node.usedMemoryBytes;
            ephemeralBytes = node.allocatableEphemeralBytes - node.usedEphemeralBytes;
        }

        /** Reserves room for up to {@code wanted} pods, and returns for how many. */
        long reserve(Resources requests, long wanted) {
            long count = Math.max(0, Math.min(wanted, pods));
            count = limit(count, milliCpu, requests.milliCpu());
            count = limit(count, memoryBytes, requests.memoryBytes());
            count = limit(count, ephemeralBytes, requests.ephemeralStorageBytes());
            pods -= count;
            milliCpu -= count * requests.milliCpu();
            memoryBytes -= count * requests.memoryBytes();
            ephemeralBytes -= count * requests.ephemeralStorageBytes();
            return count;
        }
    }

    private final ClusterState cluster;
    private final Set<String> contested = new HashSet<>();
    private final IdentityHashMap<NodeState, Room> rooms = new IdentityHashMap<>();
    /** The largest request for each resource among the pods that are not bound to a node's name. */
    private Resources largest = Resources.NONE;
    private int visits;

    /** Examines the cluster for these waiting pods. */
    public Contention(ClusterState cluster, Iterable<PodTemplate> waiting) {
        this.cluster = cluster;
        IdentityHashMap<PodTemplate, Integer> byTemplate = new IdentityHashMap<>();
        waiting.forEach(template -> byTemplate.merge(template, 1, Integer::sum));
        Map<Demand, Integer> demands = new HashMap<>();
        byTemplate.forEach((template, count) -> demands.merge(
                new Demand(template.nodes(), template.tolerations(), template.requests().resources()), count,
                Integer::sum));
        demands.entrySet().stream().sorted(Comparator.comparingInt(entry -> entry.getKey().rank()))
                .forEach(entry -> reserve(entry.getKey(), (long) MARGIN * entry.getValue()));
        rooms.clear();
    }

    private void reserve(Demand demand, long pods) {
        Resources requests = demand.requests;
        Set<String> names = demand.nodes.names();
        int[] ids = names == null
                ? cluster.order()
                : names.stream().map(cluster::state).filter(Objects::nonNull).mapToInt(node -> node.id).toArray();
        List<String> candidates = new ArrayList<>();
        long missing = pods;
        for (int i = 0; i < ids.length && missing > 0 && visits++ < VISITS_MAX; i++) {
            NodeState state = cluster.state(ids[i]);
            Node node = state.node;
            long capacity = node == null || !demand.admits(node) ? 0 : capacity(node.allocatable(), requests);
            if (node != null && capacity > 0) {
                candidates.add(state.name);
                // A cordoned node is contested for the pods that tolerate it, but is no room to rely on.
                missing -= node.unschedulable()
                        ? 0
                        : rooms.computeIfAbsent(state, Room::new).reserve(requests, Math.min(missing, capacity));
            }
        }
        if (missing > 0) {
            contested.addAll(candidates);
        }
        if (names == null && !candidates.isEmpty()) {
            largest = new Resources(Math.max(largest.milliCpu(), requests.milliCpu()),
                    Math.max(largest.memoryBytes(), requests.memoryBytes()),
                    Math.max(largest.ephemeralStorageBytes(), requests.ephemeralStorageBytes()), Map.of());
        }
    }

    /** Returns how many such pods fit on an empty node. */
    private static long capacity(Resources allocatable, Resources requests) {
        long count = limit(Long.MAX_VALUE, allocatable.milliCpu(), requests.milliCpu());
        count = limit(count, allocatable.memoryBytes(), requests.memoryBytes());
        for (Map.Entry<String, Long> scalar : requests.scalars().entrySet()) {
            count = limit(count, allocatable.of(scalar.getKey()), scalar.getValue());
        }
        return count;
    }

    private static long limit(long count, long available, long each) {
        return each <= 0 ? count : Math.min(count, Math.max(0, available) / each);
    }

    /** Whether a pod takes nothing from the pods of other namespaces except CPU, memory, ephemeral storage and a place. */
    public static boolean takesOnlyRoom(PodTemplate pod) {
        return pod.hostPorts().isEmpty() && pod.claims().isEmpty() && pod.disks().isEmpty() && pod.devices().isEmpty()
                && pod.requests().resources().scalars().isEmpty()
                && pod.affinities().requiredAnti().stream().allMatch(term -> staysIn(pod.namespace(), term));
    }

    private static boolean staysIn(String namespace, AffinityTerm term) {
        return term.namespaceSelector().isNothing() && term.namespaces().stream().allMatch(namespace::equals);
    }

    /** Whether a node is not contested, and has room for the largest waiting pod beside this one. */
    public boolean canSpare(String node, Pod pod) {
        NodeState state = cluster.state(node);
        if (state == null || visits > VISITS_MAX || contested.contains(node)) {
            return false;
        }
        Room room = new Room(state);
        return room.reserve(pod.template().requests().resources(), 1) == 1 && room.reserve(largest, 1) == 1;
    }
}
