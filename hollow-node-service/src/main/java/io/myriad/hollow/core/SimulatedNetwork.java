package io.myriad.hollow.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The nodes of this process by their names, and the addresses of their pods where no kubelet gives them. Thread-safe. */
public final class SimulatedNetwork {
    private final NodeProfile profile;
    private final int nodes;
    private final Map<Integer, PodAddresses> ranges = new HashMap<>();

    public SimulatedNetwork(NodeProfile profile, int nodes) {
        this.profile = profile;
        this.nodes = nodes;
    }

    /** Whether a node is one of this process. */
    public boolean has(String node) {
        return profile.number(node, nodes) >= 0;
    }

    /** The addresses of a node, the primary one first; none for a node that is not of this process. */
    public List<String> ofNode(String node) {
        int number = profile.number(node, nodes);
        return number < 0 ? List.of() : Addresses.ofNode(number, profile.podRanges(number));
    }

    /** All addresses of the pod of a node that has this one. */
    public synchronized List<String> withOtherFamily(String node, String address) {
        return range(node).withOtherFamily(address);
    }

    /** A free address for a pod of a node. */
    public synchronized String take(String node) {
        return range(node).take();
    }

    /** A pod of a node has this address. */
    public synchronized void reserve(String node, String address) {
        range(node).reserve(address);
    }

    /** The pod with this address is gone. */
    public synchronized void release(String node, String address) {
        range(node).release(address);
    }

    private PodAddresses range(String node) {
        return ranges.computeIfAbsent(profile.number(node, nodes),
                number -> new PodAddresses(profile.podRanges(number)));
    }

    /** Where the kubelets' API is said to be. */
    public int kubeletPort() {
        return profile.kubeletPort();
    }
}
