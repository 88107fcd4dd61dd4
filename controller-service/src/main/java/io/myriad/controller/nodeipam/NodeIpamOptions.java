package io.myriad.controller.nodeipam;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.value.Cidr;
import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;

/**
 * The options for allocating pod CIDRs to nodes.
 *
 * @param clusters the cluster CIDRs, one per IP family; empty if allocation is disabled
 * @param services the service CIDRs, which are excluded from allocation
 */
public record NodeIpamOptions(List<Cluster> clusters, List<Cidr> services) {
    private static final String RANGES = "--cluster-cidr";
    private static final String SIZE = "--node-cidr-mask-size";
    private static final int DIFFERENCE_MAX = 16;

    /**
     * A cluster CIDR.
     *
     * @param nodePrefix the mask size of each node's pod CIDR
     */
    record Cluster(Cidr range, int nodePrefix) {}

    /** As the flags say it. */
    public static NodeIpamOptions of(Flags flags) {
        List<Cidr> ranges = ranges(flags, RANGES);
        List<Cidr> services = ranges(flags, "--service-cluster-ip-range");
        int common = flags.integer(SIZE, 0, 128);
        int ipv4 = flags.integer(SIZE + "-ipv4", 0, 32);
        int ipv6 = flags.integer(SIZE + "-ipv6", 0, 128);
        if (!flags.isOn("--allocate-node-cidrs")) {
            return new NodeIpamOptions(List.of(), List.of());
        }
        if (ranges.isEmpty()) {
            throw new InvalidFlagException("--allocate-node-cidrs needs " + RANGES);
        }
        if (ranges.size() > 2 || ranges.size() == 2 && ranges.getFirst().bits() == ranges.getLast().bits()) {
            throw InvalidFlagException.expecting(RANGES, flags.text(RANGES), "one range for each address family");
        }
        if (common != 0 && (ranges.size() == 2 || ipv4 != 0 || ipv6 != 0)) {
            throw new InvalidFlagException(
                    SIZE + " cannot be combined with two ranges or a size for one address family");
        }
        List<Cluster> clusters = new ArrayList<>();
        for (Cidr range : ranges) {
            int own = range.isIpv4() ? ipv4 : ipv6;
            int size = common != 0 ? common : own != 0 ? own : range.isIpv4() ? 24 : 64;
            if (size < range.prefix() || size > range.bits() || size - range.prefix() > DIFFERENCE_MAX) {
                throw InvalidFlagException.expecting(SIZE, Integer.toString(size), "for " + range + " a number from "
                        + range.prefix() + " to " + Math.min(range.bits(), range.prefix() + DIFFERENCE_MAX));
            }
            clusters.add(new Cluster(range, size));
        }
        return new NodeIpamOptions(List.copyOf(clusters), services);
    }

    private static List<Cidr> ranges(Flags flags, String name) {
        try {
            return flags.list(name).stream().map(Cidr::parse).toList();
        } catch (IllegalArgumentException e) {
            throw InvalidFlagException.expecting(name, flags.text(name), "a range like 10.0.0.0/16, or two");
        }
    }
}
