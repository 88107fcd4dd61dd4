package io.myriad.hollow.network;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;

import io.myriad.api.value.Cidr;

/**
 * Allocates the pod IPs of one node. A pod has the same offset in each of the node's pod CIDRs, so its primary IP
 * determines the secondary one. The first offset is reserved for the bridge and the last for broadcast. Thread-safe.
 */
public final class PodAddresses {
    /** Limits the usable part of a large pod CIDR. */
    private static final int OFFSET_BITS_MAX = 16;

    private final List<Cidr> ranges;
    private final int size;
    private final BitSet used = new BitSet();
    private int next = 2;

    /** @param ranges the pod CIDRs, one per IP family, primary family first */
    public PodAddresses(List<Cidr> ranges) {
        this.ranges = ranges;
        this.size = 1 << ranges.stream().mapToInt(range -> range.bits() - range.prefix()).reduce(OFFSET_BITS_MAX,
                Math::min);
    }

    /** Returns the pod CIDRs. */
    public List<Cidr> ranges() {
        return ranges;
    }

    /**
     * Allocates an IP round-robin, so that a released IP is reused as late as possible. Returns empty if none is free.
     */
    public synchronized String allocate() {
        for (int i = 0; i < size - 3; i++) {
            int candidate = next;
            next = next + 1 < size - 1 ? next + 1 : 2;
            if (!used.get(candidate)) {
                used.set(candidate);
                return ranges.getFirst().address(candidate);
            }
        }
        return "";
    }

    /** Returns all IPs of the pod with the given primary IP, or none if that is empty. */
    public List<String> withOtherFamily(String address) {
        int offset = ranges.size() == 1 ? -1 : offset(address);
        if (offset >= 0) {
            return List.of(address, ranges.getLast().address(offset));
        }
        return address.isEmpty() ? List.of() : List.of(address);
    }

    /** Marks the IP of an existing pod as allocated. */
    public synchronized void reserve(String address) {
        int offset = offset(address);
        if (offset >= 0) {
            used.set(offset);
        }
    }

    public synchronized void release(String address) {
        int offset = offset(address);
        if (offset >= 0) {
            used.clear(offset);
        }
    }

    /** Returns the offset of an IP in the primary pod CIDR, or -1 if it is outside the allocatable range. */
    private int offset(String address) {
        if (address.isEmpty()) {
            return -1;
        }
        try {
            Cidr single = Cidr.ofAddress(address);
            Cidr range = ranges.getFirst();
            BigInteger offset = single.first().subtract(range.first());
            return range.contains(single) && offset.compareTo(BigInteger.valueOf(size)) < 0 ? offset.intValue() : -1;
        } catch (IllegalArgumentException e) {
            return -1;
        }
    }
}
