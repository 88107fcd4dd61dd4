package io.myriad.apiserver.http.transport;

import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;

import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.HttpTls;
import io.myriad.certificates.TlsRules;

/**
 * Creates the server's TLS contexts. A client certificate is requested and accepted from any issuer, because an invalid
 * one must result in a 401 rather than a failed handshake; authentication verifies the chain.
 */
public final class ServerTls {
    /** AES-128 first: AES-256 doubles the cost of a large LIST. */
    private static final List<String> CIPHERS = List.of("TLS_AES_128_GCM_SHA256", "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    /** The type of Netty's in-memory key store. The default type takes longer to encrypt a key than a TLS handshake. */
    private static final String KEY_STORE_TYPE = "JKS";

    private ServerTls() {}

    /**
     * An SNI certificate.
     *
     * @param names the host names or local addresses that select it; if empty, the certificate's own names
     */
    public record SniCertificate(CredentialChain credential, List<String> names) {}

    /**
     * Creates a context with a default certificate and SNI certificates.
     *
     * @param clientAuthorities the CAs advertised to clients, so that they pick the right certificate
     */
    public static SslContext from(CredentialChain usual, List<SniCertificate> others,
            List<X509Certificate> clientAuthorities, TlsRules rules) throws SSLException {
        SslContextBuilder builder = others.isEmpty()
                ? SslContextBuilder.forServer(usual.privateKey(), usual.chain()).keyStoreType(KEY_STORE_TYPE)
                : SslContextBuilder.forServer(new SniKeyManager(usual, others).factory());
        return HttpTls.configure(builder).protocols(rules.protocols())
                .ciphers(rules.ciphers().isEmpty() ? CIPHERS : rules.ciphers(), SupportedCipherSuiteFilter.INSTANCE)
                .clientAuth(ClientAuth.OPTIONAL).trustManager(new AcceptAnyTrustManager(clientAuthorities)).build();
    }

    /** Accepts every client certificate; the handshake still proves that the client has its private key. */
    private static final class AcceptAnyTrustManager extends X509ExtendedTrustManager {
        private final X509Certificate[] authorities;

        AcceptAnyTrustManager(List<X509Certificate> authorities) {
            this.authorities = authorities.toArray(X509Certificate[]::new);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() { return authorities.clone(); }
    }
}
