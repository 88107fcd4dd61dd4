package io.myriad.hollow.model;

import java.util.List;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.IpAddresses;

/**
 * The addresses that a Node object names.
 *
 * @param podRanges the CIDRs of its pods: those in {@link #POD_RANGES}, otherwise its {@code spec.podCIDRs}
 * @param entries its {@code status.addresses}
 */
public record NodeAddresses(List<String> podRanges, List<Entry> entries) {
    /** The annotation that replaces the immutable pod CIDRs of a Node if another Node has the same. */
    public static final String POD_RANGES = "myriad.io/pod-cidrs";
    public static final String INTERNAL_IP = "InternalIP";
    public static final String INTERNAL_DNS = "InternalDNS";
    public static final String HOSTNAME = "Hostname";

    /** An element of {@code status.addresses}. */
    public record Entry(String type, String address) {}

    public List<Cidr> podCidrs() {
        return podRanges.stream().map(Cidr::parse).toList();
    }

    /** Returns the addresses of type InternalIP that are valid IP addresses, which the API server does not check. */
    public List<String> internalIps() {
        return entries.stream().filter(entry -> entry.type.equals(INTERNAL_IP)).map(Entry::address)
                .filter(address -> IpAddresses.tryParse(address) != null).toList();
    }
}
