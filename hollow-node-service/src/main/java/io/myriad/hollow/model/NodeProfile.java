package io.myriad.hollow.model;

import java.util.List;
import java.util.Map;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.Quantity;
import io.myriad.api.version.Features;

/**
 * The configuration shared by all simulated nodes.
 *
 * @param namePrefix the prefix of node names, followed by an index from 0
 * @param milliCpu the CPU capacity of a node in millicores
 * @param memoryBytes the memory capacity of a node
 * @param pods the pod capacity of a node
 * @param leaseDurationSeconds the duration of the node lease, which is renewed every quarter of it
 * @param statusIntervalMillis the interval at which an unchanged node status is reported
 * @param podStartMillis how long a pod takes to start
 * @param podStopMillis how long a pod takes to stop, unless its grace period is shorter
 * @param tainted whether nodes register with the simulated-node taint
 * @param kubeletHost the host of the kubelet API that all nodes share, or empty if there is none
 * @param kubeletPort the port of the kubelet API
 * @param clusterRanges the cluster CIDRs from which new nodes take their pod CIDRs, one per IP family; may be empty
 * @param kubemark whether each kubelet acts independently of the others, so that nothing is batched or shared
 * @param features the emulated version and its feature gates
 */
public record NodeProfile(String namePrefix, long milliCpu, long memoryBytes, int pods, int leaseDurationSeconds,
        long statusIntervalMillis, long podStartMillis, long podStopMillis, boolean tainted,
        String kubeletHost, int kubeletPort, List<Cidr> clusterRanges, boolean kubemark, Features features) {

    /** The largest pod capacity that a node's pod CIDRs are sized for. */
    public static final int PODS_MAX = 32_000;
    private static final String DEFAULT_PREFIX = "node-";
    private static final Quantity EPHEMERAL_STORAGE = Quantity.of(100L << 30, Quantity.Format.DECIMAL_SI);

    public boolean hasDefaultPrefix() {
        return namePrefix.equals(DEFAULT_PREFIX);
    }

    /** Identifies the processes that share their nodes, which are those with the same name prefix. */
    public String simulator() {
        return namePrefix + "*";
    }

    /** Returns the {@code host:port} of the kubelet API, or empty if there is none. */
    public String kubeletEndpoint() {
        if (kubeletHost.isEmpty()) {
            return "";
        }
        return (kubeletHost.contains(":") ? "[" + kubeletHost + "]" : kubeletHost) + ":" + kubeletPort;
    }

    /** Returns the capacity of a node that names none. */
    public Map<String, Quantity> capacity() {
        return Map.of("cpu", Quantity.ofMilli(milliCpu, Quantity.Format.DECIMAL_SI),
                "memory", Quantity.of(memoryBytes / 1024 * 1024, Quantity.Format.BINARY_SI),
                "pods", Quantity.of(pods, Quantity.Format.DECIMAL_SI), "ephemeral-storage", EPHEMERAL_STORAGE);
    }

    /** Returns the maximum number of nodes with this pod capacity for which every pod can get a unique IP. */
    public int nodesMax(int capacity) {
        return Addresses.nodesMax(clusterRanges, capacity);
    }

    /** Returns the pod CIDRs with which a node registers. */
    public List<Cidr> podRanges(int index) {
        return Addresses.podRanges(clusterRanges, index, pods);
    }
}
