package io.myriad.controller.nodeipam;

import java.util.BitSet;
import java.util.Optional;

import io.myriad.api.value.Cidr;

/** Which parts of a cluster's range belong to nodes. A part that has become free is given away last. */
final class NodeRanges {
    private final NodeIpamOptions.Cluster cluster;
    private final int size;
    private final BitSet used = new BitSet();
    private int next;

    NodeRanges(NodeIpamOptions.Cluster cluster) {
        this.cluster = cluster;
        this.size = 1 << cluster.nodePrefix() - cluster.range().prefix();
    }

    /** Takes a part that is free; empty if there is none. */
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

    /** Marks all parts that a range touches. Returns false if it is outside. */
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
