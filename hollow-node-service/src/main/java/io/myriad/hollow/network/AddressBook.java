package io.myriad.hollow.network;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.Cidr;
import io.myriad.hollow.model.Addresses;
import io.myriad.hollow.model.NodeAddresses;
import io.myriad.hollow.model.NodeProfile;
import io.myriad.hollow.model.Shard;

/**
 * Allocates node IPs and pod CIDRs that no Node of the cluster has. The Node objects are the only record, so addresses
 * survive restarts. A node of the default pool gets the {@linkplain Addresses addresses of its index} if they are free.
 */
public final class AddressBook {
    public static final String EXHAUSTED = "no pod CIDR is free; give the simulator a larger --cluster-cidr";
    /** Limits the pod CIDRs of adopted Nodes, some of which claim room for a million pods. */
    private static final int ADOPTED_PODS_MAX = 2_048;
    private static final double GOLDEN_RATIO = 0.618_033_988_75;

    /** A network with its allocator. */
    private record Network(Cidr range, AddressSpace space) {}

    private final NodeProfile profile;
    /** The addresses of all Nodes, also those of other processes and of real nodes. */
    private final Map<String, NodeAddresses> seen = new HashMap<>();
    /** Allocations that the watch has not shown yet. */
    private final Map<String, List<Cidr>> pendingRanges = new HashMap<>();
    private final Map<String, List<Cidr>> pendingIps = new HashMap<>();
    /** For each IP family, the networks of pods in the order in which they are used. */
    private final List<List<Network>> podNetworks;
    private final List<Network> nodeNetworks;
    private final List<AddressSpace> spaces;
    /** Whether the spaces are current. They are filled only when something is allocated. */
    private boolean marked;
    /** Whether Nodes were deleted since then. Their addresses are reused only when all others are taken. */
    private boolean freed;

    /** @param defaultNodes the size of the default pool, whose addresses are reserved */
    public AddressBook(NodeProfile profile, Shard shard, int defaultNodes) {
        this.profile = profile;
        // Simulators with other name prefixes start elsewhere, so that they can allocate at the same time.
        double offset = profile.hasDefaultPrefix()
                ? 0
                : Integer.toUnsignedLong(profile.namePrefix().hashCode()) * GOLDEN_RATIO % 1;
        long reserved = profile.hasDefaultPrefix() ? defaultNodes : 0;
        boolean descending = !profile.clusterRanges().isEmpty();
        this.podNetworks = Addresses.podNetworks(profile.clusterRanges()).stream().map(family -> {
            List<Network> networks = new ArrayList<>();
            int slotPrefix = Addresses.prefixLength(family.getFirst(), 1);
            long left = reserved << (slotPrefix - Addresses.prefixLength(family.getFirst(), profile.pods()));
            for (Cidr range : family) {
                networks.add(new Network(range, new AddressSpace(range, slotPrefix, descending, left, shard, offset)));
                left -= Addresses.subnets(range, slotPrefix);
            }
            return List.copyOf(networks);
        }).toList();
        this.nodeNetworks = Addresses.NODE_NETWORKS.stream().map(range -> new Network(range,
                new AddressSpace(range, range.bits(), false, reserved + 1, shard, offset))).toList();
        this.spaces = Stream.concat(podNetworks.stream().flatMap(List::stream), nodeNetworks.stream())
                .map(Network::space).toList();
    }

    /** Records the addresses of a Node. */
    public void seen(String node, NodeAddresses addresses) {
        if (addresses.equals(seen.put(node, addresses))) {
            return;
        }
        if (marked) {
            mark(addresses);
        }
        if (!addresses.podRanges().isEmpty()) {
            List<Cidr> unused = pendingRanges.remove(node);
            freed |= unused != null && !unused.equals(addresses.podCidrs());
        }
        if (!addresses.internalIps().isEmpty()) {
            pendingIps.remove(node);
        }
    }

    /** Releases the addresses of a deleted Node. */
    public void gone(String node) {
        seen.remove(node);
        pendingRanges.remove(node);
        pendingIps.remove(node);
        freed = true;
    }

    /** Whether another Node has the same pod CIDRs, as copies of one template do. */
    public boolean hasSharedRanges(String node, List<String> ranges) {
        return seen.entrySet().stream()
                .anyMatch(other -> other.getValue().podRanges().equals(ranges) && !other.getKey().equals(node));
    }

    private void mark(NodeAddresses addresses) {
        addresses.podCidrs().forEach(this::mark);
        addresses.internalIps().forEach(address -> mark(Cidr.ofAddress(address)));
    }

    private void mark(Cidr range) {
        spaces.forEach(space -> space.mark(range));
    }

    private void markAll() {
        spaces.forEach(AddressSpace::clear);
        seen.values().forEach(this::mark);
        Stream.concat(pendingRanges.values().stream(), pendingIps.values().stream()).flatMap(List::stream)
                .forEach(this::mark);
        marked = true;
        freed = false;
    }

    /**
     * Returns the pod CIDRs for a Node that has none, one per IP family; empty if there is no room.
     *
     * @param index its index in the default pool, or -1
     * @param pods its pod capacity
     */
    public List<Cidr> podRanges(String node, int index, long pods) {
        List<Cidr> known = pendingRanges.get(node);
        if (known != null) {
            return known;
        }
        int capacity = Math.clamp(pods, 1, NodeProfile.PODS_MAX);
        boolean fitsIndex = index >= 0 && profile.hasDefaultPrefix()
                && podNetworks.stream().map(List::getFirst).allMatch(
                        one -> Addresses.prefixLength(one.range, capacity) >= Addresses.prefixLength(one.range,
                                profile.pods()));
        List<Cidr> ranges = new ArrayList<>();
        for (List<Network> family : podNetworks) {
            Cidr preferred = fitsIndex ? profile.podRanges(index).get(ranges.size()) : null;
            Cidr range = allocate(preferred, family, network -> Addresses.prefixLength(network, capacity));
            if (range == null) {
                freed |= !ranges.isEmpty();
                return List.of();
            }
            ranges.add(range);
        }
        pendingRanges.put(node, ranges);
        return ranges;
    }

    /** Like {@link #podRanges}, but settles for CIDRs that are too small for the capacity. */
    public List<Cidr> podRangesOfAdopted(String node, int index, long pods) {
        List<Cidr> ranges = podRanges(node, index, Math.min(pods, Math.max(profile.pods(), ADOPTED_PODS_MAX)));
        return ranges.isEmpty() ? podRanges(node, index, 1) : ranges;
    }

    /**
     * Returns a node's IP addresses, one for the IP family of each of its pod CIDRs.
     *
     * @param own the addresses that the Node has, which take precedence
     * @param previous the addresses that it had before
     */
    public List<String> ofNode(String node, int index, List<Cidr> podRanges, List<String> own, List<String> previous) {
        return podRanges.stream().map(range -> Stream.concat(own.stream(), previous.stream())
                .filter(address -> address.contains(":") != range.isIpv4()).findFirst()
                .orElseGet(() -> allocateIp(node, index, range))).toList();
    }

    private String allocateIp(String node, int index, Cidr podRange) {
        List<Cidr> pending = pendingIps.computeIfAbsent(node, added -> new ArrayList<>(2));
        Cidr address = pending.stream().filter(one -> one.isIpv4() == podRange.isIpv4()).findFirst().orElse(null);
        if (address == null) {
            Cidr preferred = index >= 0 && profile.hasDefaultPrefix()
                    ? Cidr.ofAddress(Addresses.ofNode(index, List.of(podRange)).getFirst())
                    : null;
            address = allocate(preferred,
                    nodeNetworks.stream().filter(network -> network.range.isIpv4() == podRange.isIpv4()).toList(),
                    Cidr::bits);
            if (address == null) {
                throw new IllegalStateException("no node IP is free");
            }
            pending.add(address);
        }
        return address.address();
    }

    private @Nullable Cidr allocate(@Nullable Cidr preferred, List<Network> networks, ToIntFunction<Cidr> prefix) {
        if (!marked) {
            markAll();
        }
        if (preferred != null && spaces.stream().allMatch(space -> space.isFree(preferred))) {
            mark(preferred);
            return preferred;
        }
        Cidr found = allocate(networks, prefix, false);
        if (found == null && freed) {
            markAll();
            found = allocate(networks, prefix, false);
        }
        return found != null ? found : allocate(networks, prefix, true);
    }

    private static @Nullable Cidr allocate(List<Network> networks, ToIntFunction<Cidr> prefix, boolean anywhere) {
        for (Network network : networks) {
            Cidr found = network.space.allocate(prefix.applyAsInt(network.range), anywhere);
            if (found != null) {
                return found;
            }
        }
        return null;
    }
}
