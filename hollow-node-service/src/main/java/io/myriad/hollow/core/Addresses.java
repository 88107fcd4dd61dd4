package io.myriad.hollow.core;

import java.util.List;

import io.myriad.api.value.Cidr;

/**
 * The addresses of the simulated network. Nodes get one each from 10.64.0.0/10 and fd00:10:64::/64. Pods get theirs from
 * ranges of their node: parts of the cluster's ranges if these are given, otherwise of 10.128.0.0/9 and, when that is full,
 * 240.0.0.0/5. Nothing listens there.
 */
final class Addresses {
    private static final Cidr IPV4_NODES = Cidr.parse("10.64.0.0/10");
    private static final Cidr IPV6_NODES = Cidr.parse("fd00:10:64::/64");
    private static final Cidr PODS = Cidr.parse("10.128.0.0/9");
    private static final Cidr FURTHER_PODS = Cidr.parse("240.0.0.0/5");
    /** The usual range of a node, used if the cluster's range has at least 256 of them. */
    private static final int IPV6_NODE_PREFIX = 64;
    private static final int NODE_BITS_MAX = 21;

    private Addresses() {}

    /** A node's own addresses: one in the family of each of its pods' ranges. */
    static List<String> ofNode(int index, List<Cidr> podRanges) {
        return podRanges.stream()
                .map(range -> (range.isIpv4() ? IPV4_NODES : IPV6_NODES).part(index + 1, range.bits()).address())
                .toList();
    }

    /** The length of the prefix of a node's range for so many pods; half of the range stays free, as in real clusters. */
    private static int prefixLength(Cidr cluster, int pods) {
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
        int bits = prefixLength(cluster, pods) - cluster.prefix();
        return bits < 0 ? 0 : 1 << Math.min(bits, NODE_BITS_MAX);
    }

    /** How many nodes have room in the network when each takes so many pods. */
    static int nodesMax(List<Cidr> cluster, int pods) {
        return cluster.stream().mapToInt(range -> nodesIn(range, pods)).min()
                .orElse(nodesIn(PODS, pods) + nodesIn(FURTHER_PODS, pods));
    }

    /**
     * The ranges of a node's pods, such as {@code 10.128.3.0/24}. The cluster's ranges are used from their end, because the
     * controller gives real nodes theirs from the beginning.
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
