package io.myriad.cel;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;

import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;

import io.myriad.api.value.Cidr;
import io.myriad.api.value.IpAddresses;
import io.myriad.api.value.IpPrefix;

/** The CEL functions for IP addresses and CIDRs. */
final class NetworkFunctions {
    private static final CelType IP = OpaqueType.create("net.IP");
    private static final CelType CIDR = OpaqueType.create("net.CIDR");
    private static final List<Class<?>> TEXT = List.of(String.class);

    private NetworkFunctions() {}

    private interface Test {
        boolean of(InetAddress address);
    }

    static void addTo(FunctionTable table) {
        List<CelType> text = List.of(SimpleType.STRING);
        table.add("isIP", false, SimpleType.BOOL, text, TEXT,
                arguments -> FunctionTable.succeeds(() -> ip((String) arguments[0])));
        table.add("ip", false, IP, text, TEXT, arguments -> ip((String) arguments[0]));
        table.add("ip.isCanonical", false, SimpleType.BOOL, text, TEXT,
                arguments -> arguments[0].equals(IpAddresses.format(ip((String) arguments[0]))));
        table.add("string", false, SimpleType.STRING, List.of(IP), List.of(InetAddress.class),
                arguments -> IpAddresses.format((InetAddress) arguments[0]));
        table.add("string", false, SimpleType.STRING, List.of(CIDR), List.of(IpPrefix.class),
                arguments -> arguments[0].toString());
        table.add("family", true, SimpleType.INT, List.of(IP), List.of(InetAddress.class),
                arguments -> ((InetAddress) arguments[0]).getAddress().length == 4 ? 4L : 6L);
        test(table, "isUnspecified", InetAddress::isAnyLocalAddress);
        test(table, "isLoopback", InetAddress::isLoopbackAddress);
        test(table, "isLinkLocalUnicast", InetAddress::isLinkLocalAddress);
        test(table, "isLinkLocalMulticast", InetAddress::isMCLinkLocal);
        test(table, "isGlobalUnicast", address -> !address.isAnyLocalAddress() && !address.isLoopbackAddress()
                && !address.isMulticastAddress() && !address.isLinkLocalAddress()
                && !address.getHostAddress().equals("255.255.255.255"));
        table.add("isCIDR", false, SimpleType.BOOL, text, TEXT,
                arguments -> FunctionTable.succeeds(() -> range((String) arguments[0])));
        table.add("cidr", false, CIDR, text, TEXT, arguments -> range((String) arguments[0]));
        List<Class<?>> withText = List.of(IpPrefix.class, String.class);
        table.add("containsIP", true, SimpleType.BOOL, List.of(CIDR, SimpleType.STRING), withText,
                arguments -> contains((IpPrefix) arguments[0], ip((String) arguments[1])));
        table.add("containsIP", true, SimpleType.BOOL, List.of(CIDR, IP), List.of(IpPrefix.class, InetAddress.class),
                arguments -> contains((IpPrefix) arguments[0], (InetAddress) arguments[1]));
        table.add("containsCIDR", true, SimpleType.BOOL, List.of(CIDR, SimpleType.STRING), withText,
                arguments -> within((IpPrefix) arguments[0], range((String) arguments[1])));
        table.add("containsCIDR", true, SimpleType.BOOL, List.of(CIDR, CIDR), List.of(IpPrefix.class, IpPrefix.class),
                arguments -> within((IpPrefix) arguments[0], (IpPrefix) arguments[1]));
        table.add("ip", true, IP, List.of(CIDR), List.of(IpPrefix.class),
                arguments -> ((IpPrefix) arguments[0]).address());
        table.add("prefixLength", true, SimpleType.INT, List.of(CIDR), List.of(IpPrefix.class),
                arguments -> (long) ((IpPrefix) arguments[0]).length());
        table.add("masked", true, CIDR, List.of(CIDR), List.of(IpPrefix.class), arguments -> {
            IpPrefix range = (IpPrefix) arguments[0];
            return new IpPrefix(IpAddresses.parse(range.network().address()), range.length());
        });
    }

    private static void test(FunctionTable table, String name, Test test) {
        table.add(name, true, SimpleType.BOOL, List.of(IP), List.of(InetAddress.class),
                arguments -> test.of((InetAddress) arguments[0]));
    }

    private static boolean within(IpPrefix outer, IpPrefix inner) {
        return outer.network().contains(inner.network());
    }

    private static boolean contains(IpPrefix range, InetAddress address) {
        return range.network().contains(Cidr.of(address));
    }

    /** Parses an address. IPv4-mapped IPv6 addresses are rejected. */
    private static InetAddress ip(String text) throws CelEvaluationException {
        InetAddress address = IpAddresses.tryParse(text);
        if (address == null || (text.indexOf(':') >= 0 && address instanceof Inet4Address)) {
            throw FunctionTable.failure("IP Address \"" + text + "\" parse error during conversion from string");
        }
        return address;
    }

    private static IpPrefix range(String text) throws CelEvaluationException {
        int slash = text.indexOf('/');
        if (slash >= 0) {
            ip(text.substring(0, slash)); // An invalid address has its own error.
        }
        IpPrefix range = IpPrefix.tryParse(text);
        if (range == null) {
            throw FunctionTable.failure("network address parse error during conversion from string: " + text);
        }
        return range;
    }
}
