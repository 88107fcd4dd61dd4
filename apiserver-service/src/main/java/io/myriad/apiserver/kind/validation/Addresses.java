package io.myriad.apiserver.kind.validation;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.myriad.api.value.IpAddresses;
import io.myriad.api.value.IpPrefix;
import io.myriad.api.version.Feature;

/** Validates IP addresses and CIDRs, without DNS lookups. */
public final class Addresses {
    private static final String NOT_IP = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
    private static final String NOT_CIDR = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";

    private static final Pattern LEADING_ZEROS = Pattern.compile("(?<!\\d)0+(?=\\d)");
    private static final Pattern MAPPED = Pattern.compile("^::ffff:(?=[\\d.]+$)", Pattern.CASE_INSENSITIVE);

    private Addresses() {}

    public static boolean isV6(String text) {
        return text.indexOf(':') >= 0;
    }

    /** Returns the IP family of a valid address, {@code IPv4} or {@code IPv6}. */
    public static String family(String text) {
        return isV6(text) ? "IPv6" : "IPv4";
    }

    /** Validates an IP address, unless the value is empty. */
    public static Check ip(Check check) {
        return check.named(legacy(check, Addresses::unmappedProblems));
    }

    /** Returns a rule for a field that also accepts the forms of {@link #standardized} without StrictIPCIDRValidation. */
    public static Function<String, List<String>> legacy(Check check, Function<String, List<String>> strict) {
        return check.has(Feature.STRICT_IP_CIDR_VALIDATION) ? strict : strict.compose(Addresses::standardized);
    }

    /** Returns an address or CIDR without leading zeros, IPv4 mapping and host bits; other texts are returned unchanged. */
    static String standardized(String text) {
        String plain = MAPPED.matcher(text).replaceFirst("");
        plain = isV6(plain) ? plain : LEADING_ZEROS.matcher(plain).replaceAll("");
        if (IpPrefix.tryParse(plain) instanceof IpPrefix range) {
            return range.hasHostBits() ? range.network().toString() : plain;
        }
        return IpAddresses.tryParse(plain) == null ? text : plain;
    }

    /** Returns the errors for an invalid IP address; empty if it is valid. */
    public static List<String> problems(String text) {
        return IpAddresses.tryParse(text) == null ? List.of(NOT_IP) : List.of();
    }

    /** Like {@link #problems}, but also rejects IPv4-mapped IPv6 addresses, whose family is ambiguous. */
    public static List<String> unmappedProblems(String text) {
        return isV6(text) && IpAddresses.tryParse(text) instanceof Inet4Address
                ? List.of("must not be an IPv4-mapped IPv6 address")
                : problems(text);
    }

    /** Validates a CIDR, unless the value is empty. */
    public static Check cidr(Check check) {
        return check.named(legacy(check, Addresses::rangeProblems));
    }

    /** Returns the errors for an invalid CIDR; empty if it is valid. */
    public static List<String> rangeProblems(String text) {
        return IpPrefix.tryParse(text) == null ? List.of(NOT_CIDR) : List.of();
    }

    /** Returns the errors for a CIDR that is invalid or has host bits set; empty if it is a valid subnet. */
    public static List<String> subnetProblems(String text) {
        IpPrefix range = IpPrefix.tryParse(text);
        return range == null
                ? List.of(NOT_CIDR)
                : range.hasHostBits() ? List.of("must not have bits set beyond the prefix length") : List.of();
    }

    /** Like {@link #subnetProblems}, but also requires the canonical form. */
    public static List<String> canonicalSubnetProblems(String text) {
        List<String> problems = subnetProblems(text);
        return problems.isEmpty() ? interfaceProblems(text) : problems;
    }

    /** Returns the errors for an invalid interface address, which has a prefix length; empty if it is valid. */
    public static List<String> interfaceProblems(String text) {
        IpPrefix range = IpPrefix.tryParse(text);
        if (range == null) {
            return List.of("must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
        }
        String canonical = range.toString();
        return text.equals(canonical) ? List.of() : List.of("must be in canonical form (\"" + canonical + "\")");
    }

    /** Validates an endpoint address, which must not be unspecified, loopback, link-local or multicast. */
    public static void endpoint(Check check) {
        InetAddress address = IpAddresses
                .tryParse(check.has(Feature.STRICT_IP_CIDR_VALIDATION) ? check.text() : standardized(check.text()));
        if (address == null) {
            check.invalid(NOT_IP);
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
