package io.myriad.control.http;

import java.net.InetSocketAddress;
import java.net.URI;
import java.security.interfaces.EdECKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.HttpTls;
import io.myriad.certificates.SingleKeyManager;

/** Opens connections to servers. */
public final class Network {
    /** The event loops shared by all clients in this process. There are few, so that concurrent writes are batched. */
    private static final class Loops {
        static final EventLoopGroup ALL = new MultiThreadIoEventLoopGroup(
                Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
                new DefaultThreadFactory("api-client-io", true), NioIoHandler.newFactory());
    }

    private record Tls(@Nullable CredentialChain identity, SslContext context) {}

    private final @Nullable TrustManager trust;
    private final Route route;
    private final Executor threads;
    private final Set<InetSocketAddress> unreachable = ConcurrentHashMap.newKeySet();
    private @Nullable Tls tls;

    /**
     * @param trust verifies server certificates; null for the JDK's default CAs
     * @param threads runs receivers, which may block
     */
    public Network(@Nullable TrustManager trust, Route route, Executor threads) {
        this.route = route;
        this.trust = trust;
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
        SslContext serverTls = null;
        if (server.getScheme().equals("https")) {
            serverTls = http2 ? tls(identity) : http1Tls(identity);
        }
        return new Dialer(server, route, serverTls,
                proxy != null && proxy.protocol() == Proxy.Protocol.HTTPS ? http1Tls(identity) : null, unreachable);
    }

    private SslContext http1Tls(@Nullable CredentialChain identity) throws SSLException {
        return builder(identity).applicationProtocolConfig(ApplicationProtocolConfig.DISABLED).build();
    }

    /** Returns the TLS context that all connections with this identity share. */
    private synchronized SslContext tls(@Nullable CredentialChain identity) throws SSLException {
        Tls known = tls;
        if (known == null || known.identity != identity) {
            known = new Tls(identity, builder(identity).build());
            tls = known;
        }
        return known.context;
    }

    private SslContextBuilder builder(@Nullable CredentialChain identity) {
        SslContextBuilder builder = HttpTls.configure(SslContextBuilder.forClient());
        if (identity != null) {
            builder.keyManager(SingleKeyManager.of(identity));
            if (identity.privateKey() instanceof EdECKey) {
                builder.sslProvider(SslProvider.JDK); // Netty offers only RSA and ECDSA keys to BoringSSL.
            }
        }
        if (trust != null) {
            builder.trustManager(trust);
        }
        return builder;
    }
}
