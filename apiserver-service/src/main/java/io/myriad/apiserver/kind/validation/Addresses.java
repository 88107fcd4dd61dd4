package io.myriad.apiserver.kind.validation;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.IpAddresses;
import io.myriad.api.value.IpPrefix;
import io.myriad.api.version.Feature;

/** Validates IP addresses and CIDRs, without DNS lookups. */
public final class Addresses {
    private static final String NOT_IP = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
    private static final String NOT_CIDR = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    /** A number in an IPv4 address or prefix length that starts with a zero, or an IPv6 group of five digits. */
    private static final Pattern LEADING_ZEROS = Pattern.compile("(^|:)0\\d+\\.|[./]0\\d|\\p{XDigit}{5}");

    private Addresses() {}

    /** Whether a valid address is an IPv6 address. An IPv4-mapped one is not. */
    public static boolean isV6(String text) {
        return text.indexOf(':') >= 0 && !isMapped(text);
    }

    /** Returns the IP family of a valid address, {@code IPv4} or {@code IPv6}. */
    public static String family(String text) {
        return isV6(text) ? "IPv6" : "IPv4";
    }

    /** Whether a text is an IP address, possibly in a legacy form. */
    public static boolean isAddress(String text) {
        return IpAddresses.tryParseLegacy(text) != null;
    }

    private static boolean isMapped(String address) {
        return address.indexOf(':') >= 0 && IpAddresses.tryParseLegacy(address) instanceof Inet4Address;
    }

    /** Whether a valid address or CIDR has leading zeros or is IPv4-mapped. */
    static boolean isLegacy(String text) {
        int slash = text.indexOf('/');
        return LEADING_ZEROS.matcher(text).find() || isMapped(slash < 0 ? text : text.substring(0, slash));
    }

    /**
     * Validates an IP address in a field that accepts leading zeros and IPv4-mapped addresses without
     * StrictIPCIDRValidation.
     *
     * @param stored the addresses of the old object, which stay valid
     */
    public static Check address(Check check, Collection<String> stored) {
        return check.plain().matches(text -> stored.contains(text)
                ? List.of()
                : problems(text, check.has(Feature.STRICT_IP_CIDR_VALIDATION)));
    }

    /** Validates an IP address in a field that requires the canonical form. */
    public static Check canonicalAddress(Check check) {
        check.matches(text -> problems(text, true));
        InetAddress address = IpAddresses.tryParse(check.text());
        return address == null ? check : check.matches(text -> canonicalProblems(text, IpAddresses.format(address)));
    }

    private static List<String> problems(String text, boolean strict) {
        if (IpAddresses.isCanonicalV4(text)) {
            return List.of(); // Spares the addresses of Endpoints the regular expressions.
        }
        if (!isAddress(text)) {
            return List.of(NOT_IP);
        }
        if (!strict || !isLegacy(text)) {
            return List.of();
        }
        return List.of(LEADING_ZEROS.matcher(text).find()
                ? "must not have leading 0s"
                : "must not be an IPv4-mapped IPv6 address");
    }

    /** Like {@link #address}, for a CIDR. StrictIPCIDRValidation also rejects host bits. */
    public static Check subnet(Check check, Collection<String> stored) {
        return check.matches(text -> stored.contains(text)
                ? List.of()
                : subnetProblems(text, check.has(Feature.STRICT_IP_CIDR_VALIDATION)));
    }

    private static List<String> subnetProblems(String text, boolean strict) {
        IpPrefix range = IpPrefix.tryParseLegacy(text);
        if (range == null) {
            return List.of(NOT_CIDR);
        }
        if (strict && isLegacy(text)) {
            return List.of(LEADING_ZEROS.matcher(text).find()
                    ? "must not have leading 0s in IP or prefix length"
                    : "must not have an IPv4-mapped IPv6 address");
        }
        return strict && range.hasHostBits() ? List.of("must not have bits set beyond the prefix length") : List.of();
    }

    /** Returns the errors for a CIDR that is not a subnet in canonical form. */
    public static List<String> canonicalSubnetProblems(String text) {
        List<String> problems = subnetProblems(text, true);
        return problems.isEmpty() ? interfaceProblems(text) : problems;
    }

    /** Returns the elements of a list of addresses, or of objects with an {@code ip} field. */
    public static List<String> of(JsonNode list) {
        return list.valueStream().map(one -> (one.isObject() ? one.path("ip") : one).stringValue("")).toList();
    }

    /** Returns the errors for an invalid interface address, which has a prefix length; empty if it is valid. */
    public static List<String> interfaceProblems(String text) {
        IpPrefix range = IpPrefix.tryParse(text);
        if (range == null) {
            return List.of("must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
        }
        return canonicalProblems(text, range.toString());
    }

    private static List<String> canonicalProblems(String text, String canonical) {
        return text.equals(canonical) ? List.of() : List.of("must be in canonical form (\"" + canonical + "\")");
    }

    /** Validates an endpoint address, which must not be unspecified, loopback, link-local or multicast. */
    public static void endpoint(Check check) {
        InetAddress address = IpAddresses.tryParseLegacy(check.text());
        if (address == null) {
            check.invalid("must be a valid IP address");
            return;
        }
        if (address.isAnyLocalAddress()) {
            check.invalid("may not be unspecified (0.0.0.0 or ::)");
        } else if (address.isLoopbackAddress()) {
            check.invalid("may not be in the loopback range (127.0.0.0/8, ::1/128)");
        } else if (address.isLinkLocalAddress()) {
            check.invalid("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
        } else if (address.isMulticastAddress() && isLinkLocalMulticast(address)) {
            check.invalid("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
        }
    }

    private static boolean isLinkLocalMulticast(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length == 4
                ? (bytes[0] & 0xff) == 224 && bytes[1] == 0 && bytes[2] == 0
                : (bytes[0] & 0xff) == 0xff && (bytes[1] & 0x0f) == 2;
    }
}
