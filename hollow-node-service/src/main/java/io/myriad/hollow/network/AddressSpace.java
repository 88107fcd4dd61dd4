package io.myriad.hollow.network;

import java.math.BigInteger;
import java.util.BitSet;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.model.Addresses;
import io.myriad.hollow.model.Shard;

/**
 * A network that is divided into equal slots, from which aligned blocks of slots are allocated. Each process allocates
 * from a region of its own until that is full, so that processes need no coordination.
 */
final class AddressSpace {
    private final Cidr network;
    private final int slotPrefix;
    private final int slots;
    private final boolean descending;
    /** The slots that are in use, by position in the order of allocation. */
    private final BitSet used = new BitSet();
    private final int reserved;
    private final int regionStart;
    private final int regionEnd;
    private int next;

    /**
     * @param slotPrefix the prefix length of a slot
     * @param descending whether allocation begins at the end of the network
     * @param reserved the number of slots at the beginning that belong to the default pool
     * @param offset where allocation begins within the shard's region, as a fraction of it
     */
    AddressSpace(Cidr network, int slotPrefix, boolean descending, long reserved, Shard shard, double offset) {
        this.network = network;
        this.slotPrefix = slotPrefix;
        this.slots = Addresses.subnets(network, slotPrefix);
        this.descending = descending;
        this.reserved = Math.clamp(reserved, 0, slots);
        long free = (long) slots - this.reserved;
        this.regionStart = this.reserved + (int) (free * shard.index() / shard.count());
        this.regionEnd = this.reserved + (int) (free * (shard.index() + 1) / shard.count());
        this.next = regionStart + (int) ((regionEnd - regionStart) * offset);
    }

    boolean isIpv4() { return network.isIpv4(); }

    /** Marks the slots that overlap a range as used. */
    void mark(Cidr range) {
        if (range.contains(network)) {
            used.set(0, slots);
        } else if (hasSlotsOf(range)) {
            used.set(position(range), position(range) + size(range));
        }
    }

    /** Whether no slot that overlaps the range is used. */
    boolean isFree(Cidr range) {
        return !hasSlotsOf(range) || isFree(position(range), size(range));
    }

    /** Marks all slots as free. */
    void clear() {
        used.clear();
    }

    private boolean hasSlotsOf(Cidr range) {
        return network.contains(range) && slot(range).compareTo(BigInteger.valueOf(slots)) < 0;
    }

    private BigInteger slot(Cidr range) {
        return range.first().subtract(network.first()).shiftRight(network.bits() - slotPrefix);
    }

    private int size(Cidr range) {
        return range.prefix() >= slotPrefix ? 1 : Math.min(slots, Addresses.subnets(range, slotPrefix));
    }

    private int position(Cidr range) {
        int slot = slot(range).intValue();
        return descending ? slots - slot - size(range) : slot;
    }

    private boolean isFree(int position, int size) {
        int taken = used.nextSetBit(position);
        return taken < 0 || taken >= position + size;
    }

    /**
     * Allocates a block, or returns null if there is no room.
     *
     * @param anywhere whether the regions of other processes may be used
     */
    @Nullable
    Cidr allocate(int prefix, boolean anywhere) {
        int size = 1 << (slotPrefix - prefix);
        int position = anywhere ? find(reserved, slots, size) : find(next, regionEnd, size);
        if (position < 0 && !anywhere) {
            position = find(regionStart, regionEnd, size);
        }
        if (position < 0) {
            return null;
        }
        used.set(position, position + size);
        next = anywhere ? next : position + size;
        return network.part((descending ? slots - position - size : position) / size, prefix);
    }

    private int find(int from, int to, int size) {
        int position = Math.ceilDiv(used.nextClearBit(from), size) * size;
        while (position + size <= to && !isFree(position, size)) {
            position = Math.ceilDiv(used.nextClearBit(position + size), size) * size;
        }
        return position + size <= to ? position : -1;
    }
}
