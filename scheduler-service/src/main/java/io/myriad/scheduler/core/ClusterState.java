package io.myriad.scheduler.core;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.myriad.api.selector.LabelSelector;
import io.myriad.scheduler.device.DeviceState;
import io.myriad.scheduler.model.Node;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.Workload;

/**
 * The scheduler cache: nodes, their pods including assumed ones, and the counters that filters and scores read. Updates
 * are incremental, except when a node's labels change or a new counter is created.
 *
 * <p>Not thread-safe. Pod templates are compared by identity.
 */
public final class ClusterState {
    final ResourceNumbers resources = new ResourceNumbers();
    final WorkloadSelectors workloads = new WorkloadSelectors();
    final Images images = new Images();
    final CounterIndex counters = new CounterIndex(resources, this::states);
    private final VolumeState volumes = new VolumeState();
    private final DeviceState devices;
    private final Map<String, Integer> ids = new HashMap<>();
    private final Map<String, String> nominated = new HashMap<>();
    private final Deque<Integer> freeIds = new ArrayDeque<>();
    private @Nullable NodeState[] nodes = new NodeState[16];
    private int bound;
    private int registered;
    private long version;
    private long structureEpoch;
    private int[] order = new int[0];
    private long orderEpoch = -1;

    public ClusterState() {
        this(new DeviceState(System::nanoTime, InstantSource.system(), RandomGenerator.getDefault()));
    }

    ClusterState(DeviceState devices) {
        this.devices = devices;
    }

    /** Returns the state of ResourceClaims and devices. */
    public DeviceState devices() {
        return devices;
    }

    /** Returns the state of PersistentVolumeClaims and volumes. */
    public VolumeState volumes() {
        return volumes;
    }

    // ---- nodes

    /** Adds or updates a node. */
    public void setNode(Node node) {
        NodeState state = stateOf(node.name());
        Node before = state.node;
        if (node.equals(before)) {
            return;
        }
        boolean placed = before == null || !before.labels().equals(node.labels())
                || !before.taints().equals(node.taints());
        images.change(state, node);
        if (placed) {
            counters.change(state, node);
        }
        state.setNode(node, resources);
        if (before == null) {
            registered++;
        }
        if (placed || before != null && (before.unschedulable() != node.unschedulable()
                || !before.features().equals(node.features()))) {
            structureEpoch++;
        }
        touch(state);
    }

    /** Removes a node. Its pods stay in the cache until they are deleted too. */
    public void removeNode(String name) {
        Integer id = ids.get(name);
        if (id == null || nodes[id].node == null) {
            return;
        }
        NodeState state = nodes[id];
        images.change(state, null);
        counters.change(state, null);
        state.setNode(null, resources);
        registered--;
        structureEpoch++;
        touch(state);
        dropIfUnused(state);
    }

    /** Returns the named node, or null. */
    public @Nullable Node node(String name) {
        Integer id = ids.get(name);
        return id == null ? null : nodes[id].node;
    }

    /** Returns the number of nodes. */
    public int nodes() {
        return registered;
    }

    private NodeState stateOf(String name) {
        Integer known = ids.get(name);
        if (known != null) {
            return nodes[known];
        }
        Integer free = freeIds.poll();
        int id = free != null ? free : bound++;
        if (id >= nodes.length) {
            nodes = Arrays.copyOf(nodes, nodes.length * 2);
        }
        NodeState state = new NodeState(id, name);
        nodes[id] = state;
        ids.put(name, id);
        return state;
    }

    private void dropIfUnused(NodeState state) {
        if (state.node == null && state.pods.isEmpty() && state.nominated.isEmpty()) {
            ids.remove(state.name);
            nodes[state.id] = null;
            freeIds.add(state.id);
        }
    }

    private void touch(NodeState state) {
        state.version = ++version;
    }

    // ---- pods

    /** Adds a bound or assumed pod to its node. */
    public void addPod(Pod pod) {
        NodeState node = stateOf(pod.node());
        TemplateState template = counters.template(pod.template());
        node.add(pod, template);
        volumes.use(pod, 1);
        template.count(node.id, pod.terminating(), 1);
        touch(node);
    }

    /** Removes a pod from its node. */
    public void removePod(Pod pod) {
        NodeState node = stateOf(pod.node());
        Pod known = node.find(pod.uid());
        TemplateState template = counters.template(known.template());
        node.remove(known, template);
        volumes.use(known, -1);
        template.count(node.id, known.terminating(), -1);
        counters.dropIfUnused(template);
        touch(node);
        dropIfUnused(node);
    }

    /** Updates a pod that stays on the same node. */
    public void updatePod(Pod pod) {
        NodeState node = stateOf(pod.node());
        Pod known = node.find(pod.uid());
        if (known.template() == pod.template() && known.terminating() == pod.terminating()) {
            node.replace(known, pod);
        } else {
            removePod(known);
            addPod(pod);
        }
    }

    /** Returns the pods on a node, in no particular order. */
    public List<Pod> podsOn(String name) {
        Integer id = ids.get(name);
        return id == null ? List.of() : List.copyOf(nodes[id].pods);
    }

    /** Nominates a pod for a node. Pods of equal or lower priority must leave room for it there. */
    public void nominate(Pod pod, String name) {
        NodeState node = state(name);
        if (node != null) {
            List<Pod> others = new ArrayList<>(node.nominated);
            others.removeIf(other -> other.uid().equals(pod.uid()));
            others.add(pod);
            node.nominated = others;
            nominated.put(pod.uid(), name);
            touch(node);
        }
    }

    /** Clears the nomination of the pod with this UID. */
    public void clearNomination(String uid) {
        String name = nominated.remove(uid);
        NodeState node = name == null ? null : state(name);
        if (node != null) {
            node.nominated = node.nominated.stream().filter(other -> !other.uid().equals(uid)).toList();
            touch(node);
        }
    }

    /** Returns the pods nominated for a node. */
    public List<Pod> nominatedOn(String name) {
        NodeState node = state(name);
        return node == null ? List.of() : List.copyOf(node.nominated);
    }

    // ---- namespaces, services and workloads

    /** Sets a namespace's labels, or removes the namespace if they are null. */
    public void setNamespace(String name, @Nullable Map<String, String> labels) {
        counters.setNamespace(name, labels);
    }

    /** Sets a Service's selector; null if the Service was deleted or has none. */
    public void setService(String namespace, String name, @Nullable Map<String, String> selector) {
        workloads.setService(namespace, name, selector);
    }

    /** Sets a workload controller's selector; null if it was deleted. */
    public void setWorkload(String namespace, Workload workload, @Nullable LabelSelector selector) {
        workloads.setWorkload(namespace, workload, selector);
    }

    /** Returns the state of every node that exists or still has pods. */
    private List<NodeState> states() {
        List<NodeState> states = new ArrayList<>(ids.size());
        for (int id = 0; id < bound; id++) {
            NodeState state = nodes[id];
            if (state != null) {
                states.add(state);
            }
        }
        return states;
    }

    // ---- node search

    @Nullable
    NodeState state(String name) {
        Integer id = ids.get(name);
        return id == null ? null : nodes[id];
    }

    NodeState state(int id) {
        return nodes[id];
    }

    /**
     * Returns a counter that changes when a node is added or removed, or a property that is independent of its pods
     * changes.
     */
    long structureEpoch() {
        return structureEpoch;
    }

    /** Returns the node IDs in search order: round-robin across zones, so that a partial search covers all zones. */
    int[] order() {
        if (orderEpoch != structureEpoch) {
            order = interleaved();
            orderEpoch = structureEpoch;
        }
        return order;
    }

    private int[] interleaved() {
        Map<String, List<NodeState>> zones = new LinkedHashMap<>();
        for (NodeState node : states()) {
            if (node.node != null) {
                zones.computeIfAbsent(zone(node.node), zone -> new ArrayList<>()).add(node);
            }
        }
        int[] interleaved = new int[registered];
        int filled = 0;
        for (int round = 0; filled < registered; round++) {
            for (List<NodeState> zone : zones.values()) {
                if (round < zone.size()) {
                    interleaved[filled++] = zone.get(round).id;
                }
            }
        }
        return interleaved;
    }

    private static String zone(Node node) {
        String region = node.labels().getOrDefault("topology.kubernetes.io/region", "");
        String zone = node.labels().getOrDefault("topology.kubernetes.io/zone", "");
        return region + "\0" + zone;
    }
}
