package io.myriad.controller.nodeipam;

import java.util.BitSet;
import java.util.Optional;

import io.myriad.api.value.Cidr;

/**
 * Tracks which subnets of a cluster CIDR are allocated to nodes. Allocation is round-robin, so a released subnet is
 * reused last.
 */
final class NodeRanges {
    private final NodeIpamOptions.Cluster cluster;
    private final int size;
    private final BitSet used = new BitSet();
    private int next;

    NodeRanges(NodeIpamOptions.Cluster cluster) {
        this.cluster = cluster;
        this.size = 1 << cluster.nodePrefix() - cluster.range().prefix();
    }

    /** Allocates the next free subnet; empty if there is none. */
    Optional<Cidr> take() {
        int free = used.nextClearBit(next);
        if (free >= size) {
            free = used.nextClearBit(0);
        }
        if (free >= size) {
            return Optional.empty();
        }
        used.set(free);
        next = (free + 1) % size;
        return Optional.of(cluster.range().part(free, cluster.nodePrefix()));
    }

    /** Marks all subnets that overlap a CIDR as allocated or free. Returns false if it is outside the cluster CIDR. */
    boolean mark(Cidr range, boolean taken) {
        if (!cluster.range().overlaps(range)) {
            return false;
        }
        int from = 0;
        int to = size;
        if (cluster.range().contains(range)) {
            from = cluster.range().indexOf(range, cluster.nodePrefix());
            to = from + (1 << Math.max(0, cluster.nodePrefix() - range.prefix()));
        }
        used.set(from, to, taken);
        return true;
    }
}
