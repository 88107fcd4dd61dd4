package io.myriad.control.client;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.PemKeys;
import io.myriad.certificates.SingleKeyManager;
import io.myriad.certificates.TrustedAuthorities;
import io.myriad.control.http.Relay;

/**
 * A client's identity and trust configuration.
 *
 * @param identity supplies the client certificate and key, or null if there is none; a new instance signals rotation,
 *         which replaces the connections
 * @param trust verifies server certificates; null for the system's CAs
 * @param bearerToken supplies the token for each request, or null if there is none; never logged
 * @param headers alternating names and values of the headers for basic authentication and impersonation
 */
public record Credentials(Supplier<@Nullable CredentialChain> identity, @Nullable TrustManager trust,
        Supplier<@Nullable String> bearerToken, List<String> headers, Renewal renewal) {
    /** The credentials of an anonymous client. */
    public static final Credentials NONE = new Credentials(() -> null, null, () -> null);

    /** Replaces credentials that a server has rejected with 401. */
    public interface Renewal {
        /** Obtains new credentials, unless the rejected ones have already been replaced. May block. */
        void renew(@Nullable String rejectedToken, @Nullable CredentialChain rejectedIdentity);
    }

    /** Creates credentials that cannot be renewed on demand. */
    public Credentials(Supplier<@Nullable CredentialChain> identity, @Nullable TrustManager trust,
            Supplier<@Nullable String> bearerToken) {
        this(identity, trust, bearerToken, List.of(), (token, chain) -> {});
    }

    /** Handles a 401, and returns whether there are other credentials now. May block. */
    boolean renew(@Nullable String rejectedToken, @Nullable CredentialChain rejectedIdentity) {
        renewal.renew(rejectedToken, rejectedIdentity);
        return !Objects.equals(bearerToken.get(), rejectedToken) || !Objects.equals(identity.get(), rejectedIdentity);
    }

    /** Adds the headers of a request with this token. */
    void addHeaders(@Nullable String token, List<String> fields) {
        if (token != null) {
            fields.add("authorization");
            fields.add("Bearer " + token);
        }
        if (!headers.isEmpty()) {
            fields.addAll(headers);
        }
    }

    /** Returns the current credentials for one request of a {@link Relay}. May block. */
    public Relay.Authentication authenticate() {
        String token = bearerToken.get();
        CredentialChain chain = identity.get();
        List<String> fields = new ArrayList<>();
        addHeaders(token, fields);
        return new Relay.Authentication(chain, fields, () -> renew(token, chain));
    }

    /** Omits the headers, which may contain a password. */
    @Override
    public String toString() {
        return "Credentials";
    }

    /** Returns the client's certificate chain, leaf first; empty if it has none. */
    public List<X509Certificate> certificates() {
        CredentialChain own = identity.get();
        return own == null ? List.of() : own.chain();
    }

    /**
     * Builds a TLS context from PEM data, for servers other than the API server.
     *
     * @param authorities the trusted CAs, or null for the system's
     * @param anyServer whether to skip server certificate verification
     * @param certificate the client certificate, or null
     */
    public static SSLContext tls(byte @Nullable [] authorities, boolean anyServer, byte @Nullable [] certificate,
            byte @Nullable [] key) throws GeneralSecurityException {
        CredentialChain own = identity(certificate, key);
        return new Credentials(() -> own, anyServer ? new InsecureTrustManager() : trust(authorities), () -> null)
                .tls();
    }

    /** Builds a TLS context for HTTP clients other than {@link ApiClient}. */
    public SSLContext tls() {
        return tls("");
    }

    /** Like {@link #tls()}, and verifies servers against this name instead of their host, unless it is empty. */
    public SSLContext tls(String serverName) {
        TrustManager servers = trust == null ? TrustedAuthorities.ofSystem() : trust;
        CredentialChain own = identity.get();
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(own == null ? null : new KeyManager[]{SingleKeyManager.of(own)},
                    new TrustManager[]{
                            servers instanceof TrustedAuthorities named ? named.withServerName(serverName) : servers},
                    new SecureRandom());
            return tls;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
    }

    /** Parses a PEM certificate and key. Returns null if either is missing. */
    public static @Nullable CredentialChain identity(byte @Nullable [] certificate, byte @Nullable [] key)
            throws GeneralSecurityException {
        return certificate == null || key == null
                ? null
                : new CredentialChain(PemKeys.parsePrivateKey(text(key)), PemKeys.parseCertificates(text(certificate)));
    }

    /** Returns a trust manager for PEM CA certificates, or null, meaning the system's CAs, if there are none. */
    public static @Nullable TrustManager trust(byte @Nullable [] authorities) throws GeneralSecurityException {
        return authorities == null ? null : TrustedAuthorities.parse(text(authorities));
    }

    private static String text(byte[] pem) {
        return new String(pem, StandardCharsets.ISO_8859_1);
    }
}
