package io.myriad.api.value;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** A value in CIDR notation as it was written, such as {@code 10.9.8.7/24}. Unlike a {@link Cidr}, it keeps host bits. */
public record IpPrefix(InetAddress address, int length) {
    /** The number of bits before the IPv4 address in an IPv4-mapped IPv6 address. */
    private static final int MAPPED_LENGTH = 96;
    private static final Pattern LENGTH = Pattern.compile("0|[1-9]\\d{0,2}");

    /** The value, or null if the text is not in CIDR notation or has leading zeros. */
    public static @Nullable IpPrefix tryParse(String text) {
        int slash = text.indexOf('/');
        InetAddress address = slash < 0 ? null : IpAddresses.tryParse(text.substring(0, slash));
        if (address == null || !LENGTH.matcher(text.substring(slash + 1)).matches()) {
            return null;
        }
        int length = Integer.parseInt(text.substring(slash + 1));
        return length > address.getAddress().length * Byte.SIZE ? null : new IpPrefix(address, length);
    }

    /** Like {@link #tryParse}, but ignores leading zeros, and reads the length of an IPv4-mapped address as IPv6's. */
    public static @Nullable IpPrefix tryParseLegacy(String text) {
        String plain = IpAddresses.withoutLeadingZeros(text);
        int slash = plain.indexOf('/');
        InetAddress mapped = slash < 0 || plain.indexOf(':') < 0
                ? null
                : IpAddresses.tryParse(plain.substring(0, slash));
        if (mapped == null || mapped.getAddress().length != Integer.BYTES) {
            return tryParse(plain);
        }
        IpPrefix zeros = tryParse("::" + plain.substring(slash));
        return zeros == null || zeros.length < MAPPED_LENGTH
                ? zeros
                : new IpPrefix(mapped, zeros.length - MAPPED_LENGTH);
    }

    /** The network that the address belongs to. */
    public Cidr network() {
        Cidr single = Cidr.of(address);
        int hostBits = single.bits() - length;
        return new Cidr(single.first().shiftRight(hostBits).shiftLeft(hostBits), length, single.bits());
    }

    /** Whether bits beyond the prefix length are set. */
    public boolean hasHostBits() {
        return !network().first().equals(new BigInteger(1, address.getAddress()));
    }

    /** The canonical form. */
    @Override
    public String toString() {
        return IpAddresses.format(address) + "/" + length;
    }
}
