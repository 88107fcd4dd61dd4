package io.myriad.controller.nodeipam;

import java.util.ArrayList;
import java.util.List;

import io.myriad.api.value.Cidr;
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

    /** The prefix lengths of a node's range: for any address family, for IPv4 and for IPv6; 0 if not set. */
    public record MaskSizes(int common, int ipv4, int ipv6) {}

    /** Validates the values of the flags for node CIDRs. */
    public static NodeIpamOptions of(boolean allocate, List<String> clusterCidrs, List<String> serviceCidrs,
            MaskSizes sizes) {
        List<Cidr> ranges = ranges(RANGES, clusterCidrs);
        List<Cidr> services = ranges("--service-cluster-ip-range", serviceCidrs);
        int common = sizes.common();
        int ipv4 = sizes.ipv4();
        int ipv6 = sizes.ipv6();
        if (!allocate) {
            return new NodeIpamOptions(List.of(), List.of());
        }
        if (ranges.isEmpty()) {
            throw new InvalidFlagException("--allocate-node-cidrs needs " + RANGES);
        }
        if (ranges.size() > 2 || ranges.size() == 2 && ranges.getFirst().bits() == ranges.getLast().bits()) {
            throw InvalidFlagException.expecting(RANGES, String.join(",", clusterCidrs),
                    "one range for each address family");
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

    private static List<Cidr> ranges(String name, List<String> values) {
        try {
            return values.stream().map(Cidr::parse).toList();
        } catch (IllegalArgumentException e) {
            throw InvalidFlagException.expecting(name, String.join(",", values), "a range like 10.0.0.0/16, or two");
        }
    }
}
