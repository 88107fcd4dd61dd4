package io.myriad.api.value;

import java.math.BigInteger;
import java.net.InetAddress;

/**
 * An IP address range in CIDR notation, such as {@code 10.0.0.0/8}.
 *
 * @param first the first address, as a number
 * @param prefix the prefix length
 * @param bits the address length: 32 or 128
 */
public record Cidr(BigInteger first, int prefix, int bits) {
    /**
     * Parses a network. Host bits and leading zeros are ignored, as in the flags of upstream's components.
     *
     * @throws IllegalArgumentException if the text is not in CIDR notation
     */
    public static Cidr parse(String text) {
        IpPrefix parsed = IpPrefix.tryParseLegacy(text);
        if (parsed == null) {
            throw new IllegalArgumentException("invalid CIDR: " + text);
        }
        return parsed.network();
    }

    /**
     * The range that consists of one address. Leading zeros are ignored.
     *
     * @throws IllegalArgumentException if the text is not an address
     */
    public static Cidr ofAddress(String text) {
        return of(IpAddresses.parse(IpAddresses.withoutLeadingZeros(text)));
    }

    /** The range that consists of one address. */
    public static Cidr of(InetAddress address) {
        byte[] bytes = address.getAddress();
        return new Cidr(new BigInteger(1, bytes), bytes.length * Byte.SIZE, bytes.length * Byte.SIZE);
    }

    public boolean isIpv4() { return bits == 32; }

    public boolean contains(Cidr other) {
        return bits == other.bits && prefix <= other.prefix
                && first.equals(other.first.shiftRight(bits - prefix).shiftLeft(bits - prefix));
    }

    public boolean overlaps(Cidr other) {
        return contains(other) || other.contains(this);
    }

    /** Returns the subnet with the given index among those with a longer prefix. */
    public Cidr part(int index, int newPrefix) {
        return new Cidr(first.add(BigInteger.valueOf(index).shiftLeft(bits - newPrefix)), newPrefix, bits);
    }

    /** Returns the index of the subnet, of the given prefix length, in which a contained range starts. */
    public int indexOf(Cidr other, int newPrefix) {
        return other.first.subtract(first).shiftRight(bits - newPrefix).intValueExact();
    }

    /** The first address, in canonical form. */
    public String address() {
        return IpAddresses.format(first, bits);
    }

    /** The address at an offset from the first one, in canonical form. */
    public String address(int offset) {
        return IpAddresses.format(first.add(BigInteger.valueOf(offset)), bits);
    }

    @Override
    public String toString() {
        return address() + "/" + prefix;
    }
}
