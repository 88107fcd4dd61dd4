package io.myriad.api.value;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of addresses, such as {@code 10.0.0.0/8}.
 *
 * @param first its first address, as a number
 * @param prefix how many bits its addresses have in common
 * @param bits how many bits an address has: 32 or 128
 */
public record Cidr(BigInteger first, int prefix, int bits) {
    private static final Pattern ZEROS = Pattern.compile("\\b0(:0)+\\b");

    /** @throws IllegalArgumentException if it is none */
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
     * A single address.
     *
     * @throws IllegalArgumentException if it is none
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

    /** One of the equal parts into which a longer prefix divides it. */
    public Cidr part(int index, int newPrefix) {
        return new Cidr(first.add(BigInteger.valueOf(index).shiftLeft(bits - newPrefix)), newPrefix, bits);
    }

    /** In which of these parts a range begins that it contains. */
    public int indexOf(Cidr other, int newPrefix) {
        return other.first.subtract(first).shiftRight(bits - newPrefix).intValueExact();
    }

    /** The first address, with the longest run of zeros left out: RFC 5952. */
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
