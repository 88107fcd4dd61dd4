package io.myriad.control.http;

import java.net.InetSocketAddress;
import java.net.URI;

import io.netty.channel.ChannelHandler;
import io.netty.handler.proxy.HttpProxyHandler;
import io.netty.handler.proxy.Socks5ProxyHandler;

/** Tunnels connections through the proxy at an {@code http} or {@code socks5} URL, which may contain credentials. */
public final class Proxies {
    private static final String HTTP = "http";
    private static final String SOCKS5 = "socks5";
    private static final int HTTP_PORT = 80;
    private static final int SOCKS5_PORT = 1080;

    private Proxies() {}

    /** Whether the URL names a host and has a supported scheme. */
    public static boolean isSupported(URI proxy) {
        return proxy.getHost() != null && (HTTP.equals(proxy.getScheme()) || SOCKS5.equals(proxy.getScheme()));
    }

    /** Resolves the proxy's address. Blocks. */
    static InetSocketAddress address(URI proxy) {
        int defaultPort = proxy.getScheme().equals(SOCKS5) ? SOCKS5_PORT : HTTP_PORT;
        return new InetSocketAddress(proxy.getHost(), proxy.getPort() < 0 ? defaultPort : proxy.getPort());
    }

    /** Returns the handler that must come first in a channel that is tunneled through the proxy. */
    static ChannelHandler handler(URI proxy, InetSocketAddress address) {
        boolean socks = proxy.getScheme().equals(SOCKS5);
        if (proxy.getUserInfo() == null) {
            return socks ? new Socks5ProxyHandler(address) : new HttpProxyHandler(address);
        }
        String[] user = proxy.getUserInfo().split(":", 2);
        String password = user.length == 2 ? user[1] : "";
        return socks
                ? new Socks5ProxyHandler(address, user[0], password)
                : new HttpProxyHandler(address, user[0], password);
    }
}
