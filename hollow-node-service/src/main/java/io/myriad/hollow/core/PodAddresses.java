package io.myriad.hollow.core;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;

import io.myriad.api.value.Cidr;

/**
 * The addresses of one node's pods. A pod has the same offset in each of the node's ranges, so its first address determines
 * the other. The first offset is the bridge's and the last one the broadcast's.
 */
final class PodAddresses {
    /** Only so much of a larger range is used. */
    private static final int OFFSET_BITS_MAX = 16;

    private final List<Cidr> ranges;
    private final int size;
    private final BitSet used = new BitSet();
    private int next = 2;

    /** @param ranges one for each IP family, the primary one first */
    PodAddresses(List<Cidr> ranges) {
        this.ranges = ranges;
        this.size = 1 << ranges.stream().mapToInt(range -> range.bits() - range.prefix()).reduce(OFFSET_BITS_MAX,
                Math::min);
    }

    /** A free address; the one used longest ago, so that a late reader of an old one meets nobody. Empty when full. */
    String take() {
        for (int i = 0; i < size - 3; i++) {
            int candidate = next;
            next = next + 1 < size - 1 ? next + 1 : 2;
            if (!used.get(candidate)) {
                used.set(candidate);
                return address(ranges.getFirst(), candidate);
            }
        }
        return "";
    }

    /** All addresses of the pod that has this one; none if it is empty. */
    List<String> withOtherFamily(String address) {
        int offset = ranges.size() == 1 ? -1 : offset(address);
        if (offset >= 0) {
            return List.of(address, address(ranges.getLast(), offset));
        }
        return address.isEmpty() ? List.of() : List.of(address);
    }

    /** A pod has this address already. */
    void reserve(String address) {
        int offset = offset(address);
        if (offset >= 0) {
            used.set(offset);
        }
    }

    void release(String address) {
        int offset = offset(address);
        if (offset >= 0) {
            used.clear(offset);
        }
    }

    private static String address(Cidr range, int offset) {
        return range.part(offset, range.bits()).address();
    }

    /** -1 for an address that is not one of those given out here. */
    private int offset(String address) {
        if (address.isEmpty()) {
            return -1;
        }
        try {
            Cidr single = Cidr.ofAddress(address);
            Cidr range = ranges.getFirst();
            BigInteger offset = single.first().subtract(range.first());
            return range.contains(single) && offset.compareTo(BigInteger.valueOf(size)) < 0 ? offset.intValue() : -1;
        } catch (IllegalArgumentException noAddress) {
            return -1;
        }
    }
}
