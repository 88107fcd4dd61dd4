package io.myriad.hollow.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Resolves the nodes of this process by name, and allocates pod IPs when stages replace the kubelets. Thread-safe. */
public final class SimulatedNetwork {
    private final NodeProfile profile;
    private final int nodes;
    private final Map<Integer, PodAddresses> ranges = new HashMap<>();

    public SimulatedNetwork(NodeProfile profile, int nodes) {
        this.profile = profile;
        this.nodes = nodes;
    }

    /** Whether this process simulates the node. */
    public boolean has(String node) {
        return profile.number(node, nodes) >= 0;
    }

    /** Returns a node's IPs, primary first; empty if this process does not simulate the node. */
    public List<String> ofNode(String node) {
        int number = profile.number(node, nodes);
        return number < 0 ? List.of() : Addresses.ofNode(number, profile.podRanges(number));
    }

    /** Returns all IPs of the pod with the given primary IP on a node. */
    public synchronized List<String> withOtherFamily(String node, String address) {
        return range(node).withOtherFamily(address);
    }

    /** Allocates a pod IP on a node. */
    public synchronized String allocate(String node) {
        return range(node).allocate();
    }

    /** Marks the IP of an existing pod as allocated. */
    public synchronized void reserve(String node, String address) {
        range(node).reserve(address);
    }

    /** Releases the IP of a deleted pod. */
    public synchronized void release(String node, String address) {
        range(node).release(address);
    }

    private PodAddresses range(String node) {
        return ranges.computeIfAbsent(profile.number(node, nodes),
                number -> new PodAddresses(profile.podRanges(number)));
    }

    /** Returns the advertised port of the kubelet API. */
    public int kubeletPort() {
        return profile.kubeletPort();
    }
}
