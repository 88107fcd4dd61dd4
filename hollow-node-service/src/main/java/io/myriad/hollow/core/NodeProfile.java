package io.myriad.hollow.core;

import java.util.List;

import io.myriad.api.value.Cidr;

/**
 * What all simulated nodes have in common.
 *
 * @param namePrefix names are this and a number from 0
 * @param milliCpu thousandths of a core of each node
 * @param memoryBytes memory of each node
 * @param pods how many pods each node takes
 * @param leaseDurationSeconds how long a node counts as alive without renewing; it renews in a quarter of this
 * @param statusIntervalMillis how often the status is reported when nothing has changed
 * @param podStartMillis how long a pod takes to start
 * @param podStopMillis how long a pod takes to end, if its grace period is not shorter
 * @param tainted whether only pods that tolerate simulated nodes are scheduled there
 * @param kubeletHost where the API server finds the kubelets' API, which all nodes share; empty for nowhere
 * @param kubeletPort its port
 * @param clusterRanges from which new nodes take the ranges of their pods, one for each IP family; or none
 */
public record NodeProfile(String namePrefix, long milliCpu, long memoryBytes, int pods, int leaseDurationSeconds,
        long statusIntervalMillis, long podStartMillis, long podStopMillis, boolean tainted,
        String kubeletHost, int kubeletPort, List<Cidr> clusterRanges) {
    /** The Kubernetes version that the nodes claim. */
    static final String KUBELET_VERSION = "v1.37.2";

    /** The number of the node with a name among so many, or -1 if it is none of them. */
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

    /** How many nodes there can be: each pod has an address of its own. */
    public int nodesMax() {
        return Addresses.nodesMax(clusterRanges, pods);
    }

    /** The ranges with which a node registers. */
    List<Cidr> podRanges(int index) {
        return Addresses.podRanges(clusterRanges, index, pods);
    }
}
