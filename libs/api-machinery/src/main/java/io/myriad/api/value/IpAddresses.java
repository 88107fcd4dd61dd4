package io.myriad.api.value;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** Parses and formats IP addresses as Kubernetes does. Names are never looked up. */
public final class IpAddresses {
    private static final int IPV4_BYTES = 4;
    /** Excludes what only the JDK accepts: brackets and zones. */
    private static final Pattern IPV6_SYNTAX = Pattern.compile("[0-9a-fA-F]*+:[0-9a-fA-F:.]*+");
    private static final Pattern LEADING_ZEROS = Pattern.compile("(?<!\\p{XDigit})0+(?=\\p{XDigit})");
    private static final Pattern ZERO_GROUPS = Pattern.compile("\\b0(:0)+\\b");

    private IpAddresses() {}

    /** The address, or null if the text is not one. An IPv4-mapped IPv6 address yields the IPv4 address. */
    public static @Nullable InetAddress tryParse(String text) {
        try {
            return isCanonicalV4(text) || IPV6_SYNTAX.matcher(text).matches() ? InetAddress.ofLiteral(text) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Whether the text is an IPv4 address in its canonical form: four decimal numbers without leading zeros. */
    public static boolean isCanonicalV4(String text) {
        int count = 0;
        int value = -1;
        for (int i = 0; i <= text.length(); i++) {
            char next = i < text.length() ? text.charAt(i) : '.';
            if (next == '.' && value >= 0 && count < IPV4_BYTES) {
                count++;
                value = -1;
            } else if (next >= '0' && next <= '9' && value != 0) {
                value = 10 * Math.max(value, 0) + (next - '0');
            } else {
                return false;
            }
            if (value > 255) {
                return false;
            }
        }
        return count == IPV4_BYTES;
    }

    /** Like {@link #tryParse}, but ignores leading zeros, which older API fields may contain. They are not octal. */
    public static @Nullable InetAddress tryParseLegacy(String text) {
        InetAddress address = tryParse(text);
        return address != null ? address : tryParse(withoutLeadingZeros(text));
    }

    static String withoutLeadingZeros(String text) {
        return LEADING_ZEROS.matcher(text).replaceAll("");
    }

    /** Like {@link #tryParse}, but throws {@link IllegalArgumentException} if the text is not an address. */
    public static InetAddress parse(String text) {
        InetAddress address = tryParse(text);
        if (address == null) {
            throw new IllegalArgumentException("invalid IP address: " + text);
        }
        return address;
    }

    /** The canonical form; for IPv6 that of RFC 5952, in lower case and without the longest run of zeros. */
    public static String format(InetAddress address) {
        byte[] bytes = address.getAddress();
        return format(new BigInteger(1, bytes), bytes.length * Byte.SIZE);
    }

    /** The canonical form of an address of 32 or 128 bits. */
    static String format(BigInteger address, int bits) {
        if (bits == Integer.SIZE) {
            int number = address.intValue();
            return (number >>> 24) + "." + ((number >>> 16) & 255) + "." + ((number >>> 8) & 255) + "."
                    + (number & 255);
        }
        StringJoiner groups = new StringJoiner(":");
        for (int shift = bits - Short.SIZE; shift >= 0; shift -= Short.SIZE) {
            groups.add(Integer.toHexString(address.shiftRight(shift).intValue() & 0xffff));
        }
        String text = groups.toString();
        String longest = "";
        for (Matcher zeros = ZERO_GROUPS.matcher(text); zeros.find();) {
            longest = zeros.group().length() > longest.length() ? zeros.group() : longest;
        }
        return longest.isEmpty() ? text : text.replaceFirst("(^|:)" + longest + "(:|$)", "::");
    }
}
