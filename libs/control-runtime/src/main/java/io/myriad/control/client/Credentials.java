package io.myriad.control.client;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.PemKeys;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;

/**
 * Who the client is and whom it trusts.
 *
 * @param identity gives the client's certificate and key, or null where it has none; the same object until they change,
 *            which is when connections are replaced
 * @param trust decides about a server's certificate; null leaves that to the JDK's authorities
 * @param bearerToken gives the token for each request, or null where the client has none; never logged
 */
public record Credentials(Supplier<@Nullable CredentialChain> identity, @Nullable TrustManager trust,
        Supplier<@Nullable String> bearerToken) {
    /** Of a client that says nothing about itself. */
    public static final Credentials NONE = new Credentials(() -> null, null, () -> null);

    /** The client's chain, leaf first; empty where it has none. */
    public List<X509Certificate> certificates() {
        CredentialChain own = identity.get();
        return own == null ? List.of() : own.chain();
    }

    /**
     * A TLS context for another server than the API's, out of PEM text.
     *
     * @param authorities whom to trust; null for the JDK's
     * @param anyServer whether to trust everybody instead
     * @param certificate the client's, or null
     */
    public static SSLContext tls(byte @Nullable [] authorities, boolean anyServer, byte @Nullable [] certificate,
            byte @Nullable [] key) throws GeneralSecurityException {
        CredentialChain own = identity(certificate, key);
        return new Credentials(() -> own, anyServer ? new InsecureTrustManager() : trust(authorities), () -> null)
                .tls();
    }

    /** A TLS context for clients that are not {@link ApiClient}s. */
    public SSLContext tls() {
        CredentialChain own = identity.get();
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(own == null ? null : new KeyManager[]{SingleKeyManager.of(own)},
                    trust == null ? null : new TrustManager[]{trust}, new SecureRandom());
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }

    /** Certificate and key out of PEM text; null where one of them is missing. */
    static @Nullable CredentialChain identity(byte @Nullable [] certificate, byte @Nullable [] key)
            throws GeneralSecurityException {
        return certificate == null || key == null
                ? null
                : new CredentialChain(PemKeys.parsePrivateKey(text(key)), PemKeys.parseCertificates(text(certificate)));
    }

    /** Trusts the authorities of a PEM text; null for the JDK's. */
    static @Nullable TrustManager trust(byte @Nullable [] authorities) throws GeneralSecurityException {
        return authorities == null ? null : TrustedAuthorities.of(PemKeys.parseCertificates(text(authorities)));
    }

    private static String text(byte[] pem) {
        return new String(pem, StandardCharsets.ISO_8859_1);
    }
}
