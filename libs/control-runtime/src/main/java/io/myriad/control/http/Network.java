package io.myriad.control.http;

import java.net.URI;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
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
    private final @Nullable URI proxy;
    private final Executor threads;
    private @Nullable Tls tls;

    /**
     * @param trust verifies server certificates; null for the JDK's default CAs
     * @param proxy an {@code http} or {@code socks5} proxy, or null
     * @param threads runs receivers, which may block
     */
    public Network(@Nullable TrustManager trust, @Nullable URI proxy, Executor threads) {
        this.proxy = proxy;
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
        return new NetworkConnection(server, server.getScheme().equals("https") ? tls(identity) : null, proxy,
                Loops.ALL.next(), threads, onGoAway);
    }

    /** Returns the TLS context that all connections with this identity share. */
    private synchronized SslContext tls(@Nullable CredentialChain identity) throws SSLException {
        Tls known = tls;
        if (known == null || known.identity != identity) {
            known = new Tls(identity, tls(identity, trust));
            tls = known;
        }
        return known.context;
    }

    private static SslContext tls(@Nullable CredentialChain identity, @Nullable TrustManager trust)
            throws SSLException {
        SslContextBuilder builder = HttpTls.configure(SslContextBuilder.forClient());
        if (identity != null) {
            builder.keyManager(SingleKeyManager.of(identity));
        }
        if (trust != null) {
            builder.trustManager(trust);
        }
        return builder.build();
    }
}
