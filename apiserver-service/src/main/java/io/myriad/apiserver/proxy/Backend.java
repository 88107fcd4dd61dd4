package io.myriad.apiserver.proxy;

import java.net.InetSocketAddress;
import java.time.Duration;
import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;

/**
 * A server that requests are forwarded to. Connections are reused among equal backends.
 *
 * @param address the address to connect to
 * @param host the name or IP address for the {@code Host} header and for TLS
 * @param tls the client's credentials and trust, or null for plain HTTP
 * @param connectTimeout the timeout of the TCP connection, without the TLS handshake
 */
public record Backend(InetSocketAddress address, String host, @Nullable SSLContext tls, Duration connectTimeout) {
    /** The connection timeout of backends other than kubelets, which have a flag for it. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Returns the URL authority: the host and, unless it is the default, the port. */
    public String authority() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return address.getPort() == (tls == null ? 80 : 443) ? name : name + ":" + address.getPort();
    }
}
