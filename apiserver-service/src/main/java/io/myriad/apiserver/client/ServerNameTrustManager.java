package io.myriad.apiserver.client;

import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.PemKeys;
import io.myriad.certificates.TrustedAuthorities;

/**
 * Verifies that a server's certificate is issued by the given authorities for a given name, regardless of the address
 * it is reached at: the endpoints of a Service present the Service's certificate. Like Go, only considers subject
 * alternative names.
 */
final class ServerNameTrustManager extends X509ExtendedTrustManager {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final X509TrustManager chain;
    private final String host;
    private final Consumer<X509Certificate[]> seen;

    private ServerNameTrustManager(X509TrustManager chain, String host, Consumer<X509Certificate[]> seen) {
        this.chain = chain;
        this.host = host.toLowerCase(Locale.ROOT);
        this.seen = seen;
    }

    /**
     * @param authorities the CA bundle as base64 PEM; empty for the system's trust store
     * @param seen receives the certificate chains that servers present
     */
    static ServerNameTrustManager of(String authorities, String host, Consumer<X509Certificate[]> seen)
            throws GeneralSecurityException {
        if (!authorities.isEmpty()) {
            String pem = new String(Base64.getDecoder().decode(authorities), StandardCharsets.ISO_8859_1);
            return new ServerNameTrustManager(TrustedAuthorities.of(PemKeys.parseCertificates(pem)), host, seen);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        return new ServerNameTrustManager((X509TrustManager) factory.getTrustManagers()[0], host, seen);
    }

    private void check(X509Certificate[] certificates, String type) throws CertificateException {
        seen.accept(certificates);
        chain.checkServerTrusted(certificates, type);
        if (!isFor(certificates[0])) {
            throw new CertificateException("certificate is not valid for " + host);
        }
    }

    private boolean isFor(X509Certificate leaf) throws CertificateException {
        var names = leaf.getSubjectAlternativeNames();
        for (List<?> name : names == null ? List.<List<?>>of() : names) {
            String value = String.valueOf(name.get(1)).toLowerCase(Locale.ROOT);
            boolean same = name.get(0).equals(DNS_NAME) && covers(value)
                    || name.get(0).equals(IP_ADDRESS) && isAddress(value);
            if (same) {
                return true;
            }
        }
        return false;
    }

    /** Whether a DNS name from the certificate matches the host. A wildcard matches only the first label. */
    private boolean covers(String name) {
        int dot = host.indexOf('.');
        return name.equals(host) || name.startsWith("*.") && dot > 0 && host.substring(dot).equals(name.substring(1));
    }

    private boolean isAddress(String value) {
        try {
            return host.chars()
                    .allMatch(c -> Character.digit(c, 16) >= 0 || c == '.' || c == ':' || c == '[' || c == ']')
                    && InetAddress.ofLiteral(host.replaceAll("[\\[\\]]", "")).equals(InetAddress.ofLiteral(value));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] certificates, String type) throws CertificateException {
        check(certificates, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] certificates, String type, @Nullable Socket socket)
            throws CertificateException {
        check(certificates, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] certificates, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        check(certificates, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] certificates, String type) throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] certificates, String type, @Nullable Socket socket)
            throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] certificates, String type, @Nullable SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() { return chain.getAcceptedIssuers(); }
}
