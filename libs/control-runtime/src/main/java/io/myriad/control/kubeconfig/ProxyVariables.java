package io.myriad.control.kubeconfig;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

import io.myriad.control.http.Authority;
import io.myriad.control.http.Proxy;

/** Selects a proxy from {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY} by the rules of Go's library. */
final class ProxyVariables {
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d+)");
    private static final Pattern CIDR = Pattern.compile("(.+)/(\\d{1,3})");

    private ProxyVariables() {}

    /** @throws IllegalArgumentException if the variable that applies is not the URL of a proxy */
    static Optional<Proxy> select(URI server, Map<String, String> environment) {
        String name = server.getScheme().toUpperCase(Locale.ROOT) + "_PROXY";
        String url = variable(environment, name);
        Authority target = Authority.of(server);
        String host = target.host().toLowerCase(Locale.ROOT);
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
        if (url.isEmpty() || host.equals("localhost") || (address != null && address.isLoopbackAddress())
                || Stream.of(variable(environment, "NO_PROXY").toLowerCase(Locale.ROOT).split(",", -1))
                        .anyMatch(rule -> matches(rule.strip(), host, address, target.port()))) {
            return Optional.empty();
        }
        return Optional.of(Proxy.parse(url.contains("://") ? url : "http://" + url).orElseThrow(
                () -> new IllegalArgumentException(name + " must be an http://, https:// or socks5:// URL")));
    }

    private static String variable(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "");
        return value.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : value;
    }

    private static boolean matches(String rule, String host, @Nullable InetAddress address, int port) {
        Matcher cidr = CIDR.matcher(rule);
        if (cidr.matches()) {
            return address != null && contains(cidr.group(1), Integer.parseInt(cidr.group(2)), address.getAddress());
        }
        Matcher withPort = WITH_PORT.matcher(rule);
        return withPort.matches()
                ? withPort.group(2).equals(Integer.toString(port)) && matchesHost(withPort.group(1), host, address)
                : rule.equals("*") || matchesHost(rule, host, address);
    }

    /** A domain matches itself and its subdomains; with a leading dot, only its subdomains. */
    private static boolean matchesHost(String rule, String host, @Nullable InetAddress address) {
        if (address != null) {
            return address.equals(NetUtil.createInetAddressFromIpAddressString(rule));
        }
        String domain = rule.startsWith("*.") ? rule.substring(1) : rule;
        return !domain.isEmpty()
                && (host.equals(domain) || host.endsWith(domain.startsWith(".") ? domain : "." + domain));
    }

    private static boolean contains(String network, int prefixLength, byte[] address) {
        byte[] base = NetUtil.createByteArrayFromIpAddressString(network);
        return base != null && base.length == address.length && new BigInteger(1, base)
                .xor(new BigInteger(1, address)).bitLength() <= base.length * Byte.SIZE - prefixLength;
    }
}
