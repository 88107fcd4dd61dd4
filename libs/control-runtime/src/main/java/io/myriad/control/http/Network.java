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
    /** The event loops of all clients in this process. Few, so that what is sent at the same time is sent together. */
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
     * @param trust decides about servers' certificates; null for the JDK's authorities
     * @param proxy an {@code http} or {@code socks5} proxy, or null
     * @param threads runs receivers, which may block
     */
    public Network(@Nullable TrustManager trust, @Nullable URI proxy, Executor threads) {
        this.proxy = proxy;
        this.trust = trust;
        this.threads = threads;
    }

    /**
     * A connection that is being opened. If that fails, so do its requests.
     *
     * @param server its scheme decides about TLS
     * @param identity the client's certificate and key, or null; the same object until they change
     * @param sentAway called at most once, when the server asks for another connection; must not block
     * @throws SSLException if certificate or key cannot be used
     */
    public ServerConnection connect(URI server, @Nullable CredentialChain identity, Runnable sentAway)
            throws SSLException {
        return new NetworkConnection(server, server.getScheme().equals("https") ? tls(identity) : null, proxy,
                Loops.ALL.next(), threads, sentAway);
    }

    /** The context of all connections with this identity. */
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
