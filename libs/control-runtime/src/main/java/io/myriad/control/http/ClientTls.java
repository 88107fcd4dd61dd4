package io.myriad.control.http;

import java.security.interfaces.EdECKey;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.HttpTls;
import io.myriad.certificates.SingleKeyManager;

/**
 * The TLS context of a client with one identity. Unlike Go, BoringSSL refuses a server whose key usage lacks
 * {@code digitalSignature}, so such a server gets the JDK's slower TLS. Thread-safe.
 */
final class ClientTls {
    private static final String KEY_USAGE_ERROR = "KEY_USAGE_BIT_INCORRECT";

    private final SslContextBuilder builder;
    private final AtomicBoolean needsJdk;
    private final SslContext preferred;
    private @Nullable SslContext fallback;

    /**
     * @param needsJdk whether BoringSSL has refused a server; shared by the contexts of a client
     * @throws SSLException if the certificate or key is unusable
     */
    ClientTls(TrustManager trust, @Nullable CredentialChain identity, boolean http2, AtomicBoolean needsJdk)
            throws SSLException {
        this.needsJdk = needsJdk;
        this.builder = HttpTls.configure(SslContextBuilder.forClient()).trustManager(trust);
        if (!http2) {
            builder.applicationProtocolConfig(ApplicationProtocolConfig.DISABLED);
        }
        if (identity != null) {
            builder.keyManager(SingleKeyManager.of(identity));
            if (identity.privateKey() instanceof EdECKey) {
                builder.sslProvider(SslProvider.JDK); // Netty offers only RSA and ECDSA keys to BoringSSL.
            }
        }
        this.preferred = builder.build();
    }

    /** Whether a handshake has failed only because of BoringSSL, so that the next one can succeed. */
    static boolean isWorthRepeating(SslHandler handshake) {
        Throwable failure = handshake.handshakeFuture().cause();
        return handshake.engine() instanceof ReferenceCountedOpenSslEngine && failure != null
                && String.valueOf(failure.getMessage()).contains(KEY_USAGE_ERROR);
    }

    void handshakeEnded(SslHandler handshake) {
        if (isWorthRepeating(handshake)) {
            needsJdk.set(true);
        }
    }

    synchronized SslContext context() {
        if (!needsJdk.get()) {
            return preferred;
        }
        if (fallback == null) {
            try {
                fallback = builder.sslProvider(SslProvider.JDK).build();
            } catch (SSLException e) {
                throw new IllegalStateException("the JDK's TLS is not available", e);
            }
        }
        return fallback;
    }
}
