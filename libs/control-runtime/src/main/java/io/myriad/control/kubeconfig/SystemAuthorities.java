package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import io.myriad.certificates.PemKeys;
import io.myriad.certificates.TrustedAuthorities;

/** The CAs of the operating system, where companies install their own, together with the JDK's. */
final class SystemAuthorities {
    /** The bundles of Debian, Fedora, openSUSE, and Alpine or macOS. */
    private static final List<String> BUNDLES = List.of("/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem");
    private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";

    private SystemAuthorities() {}

    /** {@code SSL_CERT_FILE} replaces the bundles, including the JDK's, and {@code SSL_CERT_DIR} the directories. */
    static TrustManager trust(Host host) throws IOException {
        String bundle = host.variable("SSL_CERT_FILE");
        String directories = host.variable("SSL_CERT_DIR");
        Set<X509Certificate> authorities = new HashSet<>();
        for (String directory : (directories.isEmpty() ? DIRECTORIES : directories).split(":", -1)) {
            if (!directory.isEmpty() && Files.isDirectory(Path.of(directory)) && Files.isReadable(Path.of(directory))) {
                try (Stream<Path> files = Files.list(Path.of(directory))) {
                    files.forEach(file -> authorities.addAll(read(file)));
                }
            }
        }
        (bundle.isEmpty() ? BUNDLES : List.of(bundle)).forEach(file -> authorities.addAll(read(Path.of(file))));
        try {
            if (bundle.isEmpty()) {
                TrustManagerFactory jdk = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
                jdk.init((KeyStore) null);
                authorities.addAll(List.of(((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers()));
            }
            return TrustedAuthorities.of(authorities);
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load the system's certificate authorities: " + e.getMessage(), e);
        }
    }

    private static List<X509Certificate> read(Path file) {
        try {
            return Files.isRegularFile(file) ? PemKeys.readCertificates(file) : List.of();
        } catch (IOException notCertificates) {
            return List.of();
        }
    }
}
