package io.myriad.apiserver.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

import com.github.benmanes.caffeine.cache.Cache;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.certificates.TrustedAuthorities;

/** Keeps one TLS context per server name and certificate authorities, so that sessions are reused. Thread-safe. */
public final class TlsContexts {
    /** Beyond this number all contexts are dropped, so that those of deleted configurations do not accumulate. */
    private static final int MAX_CONTEXTS = 256;

    /**
     * How to verify a server.
     *
     * @param host the name that its certificate must be valid for
     * @param authorities the CA bundle as base64 PEM; empty for the system's trust store
     * @param verified false to accept any certificate
     */
    public record Server(String host, String authorities, boolean verified) {}

    private final @Nullable KeyManager credential;
    private final Consumer<X509Certificate[]> seen;
    private final Cache<Server, SSLContext> contexts = Caches.withMaximumSize(MAX_CONTEXTS);

    /** @param credential the client certificate, or null */
    public TlsContexts(@Nullable KeyManager credential) {
        this(credential, chain -> {});
    }

    /** @param seen receives the certificate chains that verified servers present */
    public TlsContexts(@Nullable KeyManager credential, Consumer<X509Certificate[]> seen) {
        this.credential = credential;
        this.seen = seen;
    }

    /** Returns the context for a server. */
    public SSLContext of(Server server) throws IOException {
        SSLContext context = contexts.getIfPresent(server);
        if (context == null) {
            context = create(server);
            contexts.put(server, context);
        }
        return context;
    }

    private SSLContext create(Server server) throws IOException {
        try {
            if (server.verified()) {
                return authorities(server.authorities()).withServerName(server.host()).withObserver(seen)
                        .context(credential);
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(credential == null ? null : new KeyManager[]{credential},
                    InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("invalid certificates: " + e.getMessage(), e);
        }
    }

    private static TrustedAuthorities authorities(String base64) throws GeneralSecurityException {
        return base64.isEmpty()
                ? TrustedAuthorities.ofSystem()
                : TrustedAuthorities.parse(new String(Base64.getDecoder().decode(base64), StandardCharsets.ISO_8859_1));
    }
}
