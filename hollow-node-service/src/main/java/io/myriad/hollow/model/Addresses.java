package io.myriad.hollow.model;

import java.util.List;

import io.myriad.api.value.Cidr;

/**
 * Address plan of the simulated network. Each node gets one address from 10.64.0.0/11 and fd00:10:64::/64. Pod IPs come
 * from the node's pod CIDRs, which are subnets of the cluster CIDRs if those are configured, otherwise of 10.128.0.0/9
 * and, once that is exhausted, 240.0.0.0/5. Nothing listens on these addresses.
 */
public final class Addresses {
    private static final Cidr IPV4_NODES = Cidr.parse("10.64.0.0/11");
    private static final Cidr IPV6_NODES = Cidr.parse("fd00:10:64::/64");
    private static final Cidr PODS = Cidr.parse("10.128.0.0/9");
    private static final Cidr FURTHER_PODS = Cidr.parse("240.0.0.0/5");
    /** The usual mask size of a node's IPv6 pod CIDR, used if the cluster CIDR holds at least 256 such subnets. */
    private static final int IPV6_NODE_PREFIX = 64;
    private static final int NODE_BITS_MAX = 21;

    /** The networks of node IPs, one per IP family. */
    public static final List<Cidr> NODE_NETWORKS = List.of(IPV4_NODES, IPV6_NODES);

    private Addresses() {}

    /** Returns, for each IP family, the networks that pod CIDRs are taken from, in the order of use. */
    public static List<List<Cidr>> podNetworks(List<Cidr> cluster) {
        return cluster.isEmpty() ? List.of(List.of(PODS, FURTHER_PODS)) : cluster.stream().map(List::of).toList();
    }

    /** Returns the IP addresses for an index in the default pool, one for the IP family of each pod CIDR. */
    public static List<String> ofNode(int index, List<Cidr> podRanges) {
        return podRanges.stream()
                .map(range -> (range.isIpv4() ? IPV4_NODES : IPV6_NODES).part(index + 1, range.bits()).address())
                .toList();
    }

    /**
     * Returns the mask size of a node's pod CIDR for the given pod capacity. Half of the CIDR stays free, as in real
     * clusters.
     */
    public static int prefixLength(Cidr cluster, int pods) {
        if (!cluster.isIpv4() && cluster.prefix() <= IPV6_NODE_PREFIX - Byte.SIZE) {
            return IPV6_NODE_PREFIX;
        }
        int bits = 8;
        while ((1 << bits) < 2 * pods) {
            bits++;
        }
        return cluster.bits() - bits;
    }

    private static int nodesIn(Cidr cluster, int pods) {
        return subnets(cluster, prefixLength(cluster, pods));
    }

    /** Returns the number of usable subnets with the given prefix length. */
    public static int subnets(Cidr network, int prefix) {
        int bits = prefix - network.prefix();
        return bits < 0 ? 0 : 1 << Math.min(bits, NODE_BITS_MAX);
    }

    /** Returns the maximum number of nodes that fit into the cluster CIDRs, given the pod capacity of a node. */
    static int nodesMax(List<Cidr> cluster, int pods) {
        return cluster.stream().mapToInt(range -> nodesIn(range, pods)).min()
                .orElse(nodesIn(PODS, pods) + nodesIn(FURTHER_PODS, pods));
    }

    /**
     * Returns a node's pod CIDRs, such as {@code 10.128.3.0/24}. They are allocated from the end of the cluster CIDRs,
     * because the node IPAM controller allocates those of real nodes from the beginning.
     */
    static List<Cidr> podRanges(List<Cidr> cluster, int index, int pods) {
        if (!cluster.isEmpty()) {
            return cluster.stream()
                    .map(range -> range.part(nodesIn(range, pods) - 1 - index, prefixLength(range, pods)))
                    .toList();
        }
        int first = nodesIn(PODS, pods);
        int length = prefixLength(PODS, pods);
        return List.of(index < first ? PODS.part(index, length) : FURTHER_PODS.part(index - first, length));
    }
}
