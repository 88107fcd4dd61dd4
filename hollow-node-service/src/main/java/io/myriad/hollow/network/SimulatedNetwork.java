package io.myriad.hollow.network;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.myriad.hollow.model.NodeView;

/** The nodes that this process currently simulates, by name, for threads other than the loop's. Thread-safe. */
public final class SimulatedNetwork {
    private record Node(int index, NodeView view, PodAddresses podAddresses, boolean down) {}

    private final int kubeletPort;
    private final Map<String, Node> nodes = new ConcurrentHashMap<>();
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    /** @param kubeletPort the advertised port of the kubelet API */
    public SimulatedNetwork(int kubeletPort) {
        this.kubeletPort = kubeletPort;
    }

    public void put(int index, NodeView view, PodAddresses podAddresses, boolean down) {
        Node before = nodes.put(view.name(), new Node(index, view, podAddresses, down));
        if (before == null || before.down != down) {
            listeners.forEach(listener -> listener.accept(view.name()));
        }
    }

    public void remove(String node) {
        if (nodes.remove(node) != null) {
            listeners.forEach(listener -> listener.accept(node));
        }
    }

    /**
     * Adds a listener that gets a node's name when its simulation begins or ends, and when it goes down or comes back.
     * It is called on the loop's thread and must not block.
     */
    public void onChange(Consumer<String> listener) {
        listeners.add(listener);
    }

    /** Whether this process simulates the node. */
    public boolean has(String node) {
        return nodes.containsKey(node);
    }

    /** Whether the node is unreachable or rebooting. */
    public boolean isDown(String node) {
        Node known = nodes.get(node);
        return known != null && known.down;
    }

    /** Returns the index that addresses a {@code NodeInput} to the node's kubelet, or -1. */
    public int index(String node) {
        Node known = nodes.get(node);
        return known == null ? -1 : known.index;
    }

    /** Returns a node's {@linkplain NodeView#allocatable allocatable resources}; empty if it is not simulated here. */
    public Map<String, Long> allocatable(String node) {
        Node known = nodes.get(node);
        return known == null ? Map.of() : known.view.allocatable();
    }

    /** Returns a node's IPs, primary first; empty if this process does not simulate the node. */
    public List<String> ofNode(String node) {
        Node known = nodes.get(node);
        return known == null ? List.of() : known.view.addresses();
    }

    /** Returns all IPs of the pod with the given primary IP on a node. */
    public List<String> withOtherFamily(String node, String address) {
        Node known = nodes.get(node);
        return known == null ? List.of() : known.podAddresses.withOtherFamily(address);
    }

    /** Allocates a pod IP on a node. Returns empty if none is free. */
    public String allocate(String node) {
        Node known = nodes.get(node);
        return known == null ? "" : known.podAddresses.allocate();
    }

    /** Marks the IP of an existing pod as allocated. */
    public void reserve(String node, String address) {
        Node known = nodes.get(node);
        if (known != null) {
            known.podAddresses.reserve(address);
        }
    }

    /** Releases the IP of a deleted pod. */
    public void release(String node, String address) {
        Node known = nodes.get(node);
        if (known != null) {
            known.podAddresses.release(address);
        }
    }

    /** Returns the advertised port of the kubelet API. */
    public int kubeletPort() {
        return kubeletPort;
    }
}
