package io.myriad.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

import io.netty.handler.ssl.SslContextBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The trust manager of all TLS connections, which applies {@link CertificateVerifier}. It always verifies the name of a
 * server, whatever the connection's endpoint identification algorithm is. Thread-safe.
 */
public final class TrustedAuthorities extends X509ExtendedTrustManager {
    private static final TrustedAuthorities SYSTEM = ofSystem(System.getenv());

    private final Supplier<CertificateVerifier> verifier;
    private final String serverName;
    private final Consumer<X509Certificate[]> observer;

    private TrustedAuthorities(Supplier<CertificateVerifier> verifier, String serverName,
            Consumer<X509Certificate[]> observer) {
        this.verifier = verifier;
        this.serverName = serverName;
        this.observer = observer;
    }

    /** Trusts these certificates, and those that they have issued. Without any, it trusts no peer. */
    public static TrustedAuthorities of(Collection<X509Certificate> authorities) {
        CertificateVerifier verifier = new CertificateVerifier(authorities);
        return new TrustedAuthorities(() -> verifier, "", chain -> {});
    }

    /**
     * Trusts the certificates of a PEM bundle. As in client-go, those that cannot be parsed are skipped.
     *
     * @throws GeneralSecurityException if none is left
     */
    public static TrustedAuthorities parse(String bundle) throws GeneralSecurityException {
        return of(PemKeys.parseValidCertificates(bundle));
    }

    /**
     * Trusts the certificates of a PEM file, or the system's CAs if there is no file.
     *
     * @throws IOException if the file has no certificate or an invalid one; the message names it
     */
    public static TrustedAuthorities read(@Nullable Path file) throws IOException {
        return file == null ? SYSTEM : of(PemKeys.readCertificates(file));
    }

    /** Returns a customizer of Netty's TLS contexts that does {@link #read} for each of them. */
    public static Consumer<SslContextBuilder> reader(@Nullable Path file) {
        return context -> {
            try {
                context.trustManager(read(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }

    /** Trusts the system's CAs. They are loaded for the first handshake. */
    public static TrustedAuthorities ofSystem() {
        return SYSTEM;
    }

    /** Like {@link #ofSystem()}, with the {@code SSL_CERT_FILE} and {@code SSL_CERT_DIR} of another environment. */
    public static TrustedAuthorities ofSystem(Map<String, String> environment) {
        return new TrustedAuthorities(new SystemAuthorities(environment), "", chain -> {});
    }

    /** Returns a copy that verifies servers against this name; if it is empty, against the host of the connection. */
    public TrustedAuthorities withServerName(String name) {
        return new TrustedAuthorities(verifier, name, observer);
    }

    /** Returns a copy that passes the chains of servers to an observer before it verifies them. */
    public TrustedAuthorities withObserver(Consumer<X509Certificate[]> chains) {
        return new TrustedAuthorities(verifier, serverName, chains);
    }

    /** Returns a context of the JDK's TLS with this trust manager, and with the given certificate of its own. */
    public SSLContext context(@Nullable KeyManager own) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own == null ? new KeyManager[0] : new KeyManager[]{own}, new TrustManager[]{this}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }

    private void checkServer(X509Certificate[] chain, @Nullable String host) throws CertificateException {
        observer.accept(chain);
        String name = serverName.isEmpty() ? host : serverName;
        if (name == null || chain.length == 0) {
            throw new CertificateException("tls: cannot verify a server without its name and certificate");
        }
        AlternativeNames.verifyHost(chain[0], name);
        verifier.get().verify(List.of(chain), CertificateVerifier.Usage.SERVER, Instant.now());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        checkServer(chain, null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        checkServer(chain, socket instanceof SSLSocket tls ? tls.getHandshakeSession().getPeerHost() : null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        checkServer(chain, engine == null ? null : engine.getPeerHost());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verifier.get().verify(List.of(chain), CertificateVerifier.Usage.CLIENT, Instant.now());
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() { return verifier.get().roots().toArray(X509Certificate[]::new); }
}
