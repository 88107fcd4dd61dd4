package io.myriad.apiserver.allocation;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

import io.myriad.api.value.Cidr;

/**
 * The usable addresses of a Service CIDR: all except the network address and, for IPv4, the broadcast address. Static
 * allocations tend to use low addresses, so dynamic ones prefer the upper band (KEP-3070).
 */
public record AddressRange(Cidr network) {
    private static final int BAND_MIN = 16;
    private static final int BAND_MAX = 256;
    private static final int MIN_HOST_BITS = 3;

    /**
     * Parses a CIDR.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static AddressRange parse(String cidr) {
        return new AddressRange(Cidr.parse(cidr));
    }

    /**
     * Parses the primary CIDR, optionally followed by a comma and a CIDR of the other IP family.
     *
     * @throws IllegalArgumentException if the list is malformed or a range has fewer than 8 addresses
     */
    public static List<AddressRange> parseAll(String cidrs) {
        List<AddressRange> ranges = Arrays.stream(cidrs.split(",", -1)).map(String::strip).map(AddressRange::parse)
                .toList();
        if (ranges.size() > 2) {
            throw new IllegalArgumentException("must not contain more than two entries");
        }
        if (ranges.size() == 2 && ranges.getFirst().family().equals(ranges.getLast().family())) {
            throw new IllegalArgumentException("the two entries must be of different IP families");
        }
        for (AddressRange range : ranges) {
            if (range.hostBits() < MIN_HOST_BITS) {
                throw new IllegalArgumentException("CIDR is too small: " + range.cidr());
            }
        }
        return ranges;
    }

    /** Returns the range in canonical CIDR form. */
    public String cidr() {
        return network.toString();
    }

    /** Returns the IP family, {@code IPv4} or {@code IPv6}. */
    public String family() {
        return network.isIpv4() ? "IPv4" : "IPv6";
    }

    private int hostBits() {
        return network.bits() - network.prefix();
    }

    private BigInteger usable() {
        return BigInteger.ONE.shiftLeft(hostBits()).subtract(BigInteger.valueOf(network.isIpv4() ? 2 : 1))
                .max(BigInteger.ZERO);
    }

    /** Returns the number of usable addresses, capped at 2^31 - 1. */
    int size() {
        return usable().min(BigInteger.valueOf(Integer.MAX_VALUE)).intValue();
    }

    /** Returns the address of an index from 1 to {@link #size}, in canonical form. */
    public String address(int index) {
        return network.address(index);
    }

    /** Whether the address is a usable address of this range. */
    boolean contains(InetAddress address) {
        Cidr single = Cidr.of(address);
        BigInteger index = single.first().subtract(network.first());
        return network.contains(single) && index.signum() > 0 && index.compareTo(usable()) <= 0;
    }

    /** Returns the size of the static band: the low addresses that dynamic allocation uses last. */
    int staticBandSize() {
        return size() <= BAND_MIN ? 0 : Math.clamp(size() / 16, BAND_MIN, BAND_MAX);
    }

    /** Returns a random address index in the upper (dynamic) band. */
    int randomIndex(RandomGenerator random) {
        return staticBandSize() + 1 + random.nextInt(size() - staticBandSize());
    }
}
