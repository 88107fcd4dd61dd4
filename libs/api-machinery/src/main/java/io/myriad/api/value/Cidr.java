package io.myriad.api.value;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IP address range in CIDR notation, such as {@code 10.0.0.0/8}.
 *
 * @param first the first address, as a number
 * @param prefix the prefix length
 * @param bits the address length: 32 or 128
 */
public record Cidr(BigInteger first, int prefix, int bits) {
    private static final Pattern ZEROS = Pattern.compile("\\b0(:0)+\\b");

    /** @throws IllegalArgumentException if the text is not a valid CIDR */
    public static Cidr parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !text.substring(slash + 1).matches("\\d{1,3}")) {
            throw new IllegalArgumentException("invalid CIDR: " + text);
        }
        Cidr address = ofAddress(text.substring(0, slash));
        int prefix = Integer.parseInt(text.substring(slash + 1));
        if (prefix > address.bits) {
            throw new IllegalArgumentException("invalid CIDR: " + text);
        }
        int free = address.bits - prefix;
        return new Cidr(address.first.shiftRight(free).shiftLeft(free), prefix, address.bits);
    }

    /**
     * Returns the range of a single IP address.
     *
     * @throws IllegalArgumentException if the text is not a valid address
     */
    public static Cidr ofAddress(String text) {
        byte[] address = InetAddress.ofLiteral(text).getAddress();
        return new Cidr(new BigInteger(1, address), address.length * 8, address.length * 8);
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

    /** Formats the first address. IPv6 addresses are compressed as in RFC 5952. */
    public String address() {
        if (isIpv4()) {
            int number = first.intValue();
            return (number >>> 24) + "." + (number >>> 16 & 255) + "." + (number >>> 8 & 255) + "." + (number & 255);
        }
        StringJoiner groups = new StringJoiner(":");
        for (int shift = bits - Short.SIZE; shift >= 0; shift -= Short.SIZE) {
            groups.add(Integer.toHexString(first.shiftRight(shift).intValue() & 0xffff));
        }
        String text = groups.toString();
        String longest = "";
        for (Matcher zeros = ZEROS.matcher(text); zeros.find();) {
            longest = zeros.group().length() > longest.length() ? zeros.group() : longest;
        }
        return longest.isEmpty() ? text : text.replaceFirst("(^|:)" + longest + "(:|$)", "::");
    }

    @Override
    public String toString() {
        return address() + "/" + prefix;
    }
}
