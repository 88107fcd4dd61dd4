package io.myriad.hollow.core;

import java.util.List;

import io.myriad.api.value.Cidr;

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
 */
public record NodeProfile(String namePrefix, long milliCpu, long memoryBytes, int pods, int leaseDurationSeconds,
        long statusIntervalMillis, long podStartMillis, long podStopMillis, boolean tainted,
        String kubeletHost, int kubeletPort, List<Cidr> clusterRanges) {
    /** The kubelet version that the nodes report. */
    static final String KUBELET_VERSION = "v1.37.2";

    /** Returns the index of the named node, or -1 if it is not one of the first {@code nodes} simulated nodes. */
    int number(String name, int nodes) {
        if (!name.startsWith(namePrefix)) {
            return -1;
        }
        try {
            int number = Integer.parseInt(name, namePrefix.length(), name.length(), 10);
            return number >= 0 && number < nodes && name.equals(namePrefix + number) ? number : -1;
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** Returns the maximum number of nodes for which every pod can get a unique IP. */
    public int nodesMax() {
        return Addresses.nodesMax(clusterRanges, pods);
    }

    /** Returns the pod CIDRs with which a node registers. */
    List<Cidr> podRanges(int index) {
        return Addresses.podRanges(clusterRanges, index, pods);
    }
}
