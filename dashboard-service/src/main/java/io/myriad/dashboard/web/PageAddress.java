package io.myriad.dashboard.web;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;

/**
 * Where browsers reach the page.
 *
 * @param host an IP address on which the server listens, as URLs have it
 * @param externalUrl the origin of a proxy or a published port, or empty
 */
record PageAddress(String host, String externalUrl) {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final Pattern PORT = Pattern.compile(":\\d+$");

    static PageAddress of(InetAddress bound, String externalUrl) {
        boolean ipv6 = bound instanceof Inet6Address;
        String loopback = ipv6 ? "::1" : "127.0.0.1";
        String address = bound.isAnyLocalAddress() ? loopback : NetUtil.toAddressString(bound);
        // Browsers send origins in lower case, and without the default port.
        return new PageAddress(ipv6 ? "[" + address + "]" : address, externalUrl.toLowerCase(Locale.ROOT)
                .replaceFirst("/$", "").replaceFirst("^(http:.*):80$|^(https:.*):443$", "$1$2"));
    }

    String url(int port) {
        return externalUrl.isEmpty() ? "http://" + host + ":" + port : externalUrl;
    }

    /** Whether a request names another host, as it does after DNS rebinding. */
    boolean isForeignHost(ServerHttpRequest request) {
        return ownOrigin(request) == null;
    }

    /** Whether another site may have forged a request. Browsers omit the origin only from reading requests. */
    boolean isForeignOrigin(ServerHttpRequest request) {
        String origin = request.getHeaders().getOrigin();
        return origin == null ? !request.getMethod().equals(HttpMethod.GET) : !origin.equals(ownOrigin(request));
    }

    private @Nullable String ownOrigin(ServerHttpRequest request) {
        String authority = Objects.toString(request.getHeaders().getFirst(HttpHeaders.HOST), "");
        if (externalUrl.endsWith("://" + authority)) {
            return externalUrl;
        }
        String name = PORT.matcher(authority).replaceFirst("");
        return name.equals(host) || LOOPBACK.contains(name) ? "http://" + authority : null;
    }
}
