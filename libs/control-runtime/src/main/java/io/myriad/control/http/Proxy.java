package io.myriad.control.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

import io.netty.channel.ChannelHandler;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;

/** An HTTP, HTTPS or SOCKS5 proxy. It resolves the server's name. */
public record Proxy(Protocol protocol, Authority address) {
    /** How the client talks to the proxy. */
    public enum Protocol {
        HTTP, HTTPS, SOCKS5
    }

    /** Parses a URL, which may contain credentials. Returns empty if it is invalid or has another scheme. */
    public static Optional<Proxy> parse(String url) {
        try {
            URI parsed = new URI(url);
            String scheme = Objects.toString(parsed.getScheme(), "").toUpperCase(Locale.ROOT);
            return Optional.of(new Proxy(scheme.equals("SOCKS5H") ? Protocol.SOCKS5 : Protocol.valueOf(scheme),
                    Authority.of(parsed)));
        } catch (URISyntaxException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the handler that opens a tunnel to the server. */
    ChannelHandler tunnel(InetSocketAddress resolved) {
        String user = address.user();
        if (protocol == Protocol.SOCKS5) {
            return new Socks5ProxyHandler(resolved, user, address.password());
        }
        return user == null ? new HttpProxyHandler(resolved) : new HttpProxyHandler(resolved, user, address.password());
    }

    /** Returns a request in the absolute form, in which an HTTP proxy forwards it without a tunnel. */
    HttpRequest forward(URI server, HttpRequest request) {
        List<String> fields = new ArrayList<>(request.fields());
        String user = address.user();
        if (user != null) {
            fields.addAll(List.of("proxy-authorization", Authority.basicAuthorization(user, address.password())));
        }
        return new HttpRequest(request.method(), "http://" + server.getRawAuthority() + request.target(), fields,
                request.body());
    }
}
