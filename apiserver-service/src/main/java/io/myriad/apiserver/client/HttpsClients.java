package io.myriad.apiserver.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;

/** Keeps one HTTP client per server name and certificate authorities, so that connections are reused. Thread-safe. */
public final class HttpsClients {
    /** Beyond this number all clients are dropped, so that those of deleted configurations do not accumulate. */
    private static final int MAX_CLIENTS = 256;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /**
     * How to verify a server.
     *
     * @param host the name that its certificate must be valid for
     * @param authorities the CA bundle as base64 PEM; empty for the system's trust store
     * @param verified false to accept any certificate
     */
    public record Server(String host, String authorities, boolean verified) {}

    private final Consumer<X509Certificate[]> seen;
    private final Cache<Server, HttpClient> clients = Caches.withMaximumSize(MAX_CLIENTS);

    /** @param seen receives the certificate chains that servers present */
    public HttpsClients(Consumer<X509Certificate[]> seen) {
        this.seen = seen;
    }

    /** Returns the client for a server. */
    public HttpClient of(Server server) throws IOException {
        HttpClient known = clients.getIfPresent(server);
        if (known != null) {
            return known;
        }
        HttpClient made = make(server);
        return clients.get(server, absent -> made);
    }

    private HttpClient make(Server server) throws IOException {
        SSLContext context = TlsContexts.create(server, null, seen);
        SSLParameters parameters = context.getDefaultSSLParameters();
        try {
            if (server.host.matches("[a-zA-Z0-9]([-a-zA-Z0-9.]*[a-zA-Z])?")) {
                parameters.setServerNames(List.of(new SNIHostName(server.host)));
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid server name " + server.host, e);
        }
        return HttpClient.newBuilder().sslContext(context).sslParameters(parameters)
                .proxy(HttpClient.Builder.NO_PROXY).version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT).followRedirects(HttpClient.Redirect.NEVER).build();
    }

    /** Returns the URL with its host replaced by an address. */
    public static URI at(InetSocketAddress address, URI url) {
        String literal = address.getAddress() == null
                ? address.getHostString()
                : address.getAddress().getHostAddress();
        return URI.create("https://" + (literal.indexOf(':') >= 0 ? "[" + literal + "]" : literal) + ":"
                + address.getPort() + url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()));
    }

    /** Returns the message of the root cause. The JDK gives a refused connection no message. */
    public static String reason(IOException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof ConnectException && cause.getMessage() != null)) {
            cause = cause.getCause();
        }
        return switch (cause) {
            case UnresolvedAddressException unknown -> "no such host";
            case UnknownHostException unknown -> "no such host";
            case SocketTimeoutException late -> "context deadline exceeded";
            case HttpTimeoutException late -> "context deadline exceeded";
            case TimeoutException late -> "context deadline exceeded";
            case ClosedChannelException refused -> "connection refused";
            case ConnectException refused -> refused.getMessage() == null
                    ? "connection refused"
                    : refused.getMessage().toLowerCase(Locale.ROOT);
            default -> cause.getMessage() == null ? cause.toString() : cause.getMessage();
        };
    }
}
