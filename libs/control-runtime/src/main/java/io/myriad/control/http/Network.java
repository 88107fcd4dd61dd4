package io.myriad.control.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.TrustedAuthorities;

/** Opens connections to servers. */
public final class Network {
    /** The event loops shared by all clients in this process. There are few, so that concurrent writes are batched. */
    private static final class Loops {
        static final EventLoopGroup ALL = new MultiThreadIoEventLoopGroup(
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                new DefaultThreadFactory("api-client-io", true), NioIoHandler.newFactory());
    }

    private record Tls(@Nullable CredentialChain identity, ClientTls context) {}

    private final TrustManager trust;
    private final Route route;
    private final Executor threads;
    private final Set<InetSocketAddress> unreachable = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean needsJdkTls = new AtomicBoolean();
    private @Nullable Tls tls;

    /**
     * @param trust verifies server certificates; null for the system's CAs
     * @param threads runs receivers, which may block
     */
    public Network(@Nullable TrustManager trust, Route route, Executor threads) {
        this.route = route;
        this.trust = trust == null ? TrustedAuthorities.ofSystem() : trust;
        this.threads = threads;
    }

    /**
     * Starts opening a connection. If that fails, so do its requests.
     *
     * @param server the server's URL, whose scheme determines whether TLS is used
     * @param identity the client certificate and key, or null; the same instance until they are rotated
     * @param onGoAway called at most once, on GOAWAY or {@code Connection: close}; must not block
     * @throws SSLException if the certificate or key is unusable
     */
    public ServerConnection connect(URI server, @Nullable CredentialChain identity, Runnable onGoAway)
            throws SSLException {
        return new NetworkConnection(dialer(server, identity, true), nextLoop(), threads, onGoAway);
    }

    static EventLoop nextLoop() {
        return Loops.ALL.next();
    }

    /** As in client-go, an HTTPS proxy is verified with the server's TLS settings. */
    Dialer dialer(URI server, @Nullable CredentialChain identity, boolean http2) throws SSLException {
        Proxy proxy = route.proxy();
        ClientTls serverTls = null;
        if (server.getScheme().equals("https")) {
            serverTls = http2 ? tls(identity) : http1Tls(identity);
        }
        return new Dialer(server, route, serverTls,
                proxy != null && proxy.protocol() == Proxy.Protocol.HTTPS ? http1Tls(identity) : null, unreachable);
    }

    private ClientTls http1Tls(@Nullable CredentialChain identity) throws SSLException {
        return new ClientTls(trust, identity, false, needsJdkTls);
    }

    /** Returns the TLS context that all connections with this identity share. */
    private synchronized ClientTls tls(@Nullable CredentialChain identity) throws SSLException {
        Tls known = tls;
        if (known == null || known.identity != identity) {
            known = new Tls(identity, new ClientTls(trust, identity, true, needsJdkTls));
            tls = known;
        }
        return known.context;
    }
}
