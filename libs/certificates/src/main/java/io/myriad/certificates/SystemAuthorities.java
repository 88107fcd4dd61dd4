package io.myriad.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import io.myriad.files.TextFile;

/**
 * The CAs of the operating system, where companies install their own, together with the JDK's. They are loaded once, on
 * first use. {@code SSL_CERT_FILE} replaces the bundles, including the JDK's, and {@code SSL_CERT_DIR} the directories.
 * The property {@code javax.net.ssl.trustStore} replaces both defaults.
 */
final class SystemAuthorities implements Supplier<CertificateVerifier> {
    /** The bundles of Debian, Fedora, openSUSE, and Alpine or macOS. */
    private static final List<String> BUNDLES = List.of("/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem", "/etc/ssl/cert.pem");
    private static final List<String> DIRECTORIES = List.of("/etc/ssl/certs", "/etc/pki/tls/certs");

    private final String bundle;
    private final String directories;
    private @Nullable CertificateVerifier loaded;

    SystemAuthorities(Map<String, String> environment) {
        this.bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        this.directories = environment.getOrDefault("SSL_CERT_DIR", "");
    }

    @Override
    public synchronized CertificateVerifier get() {
        if (loaded == null) {
            boolean ownTrustStore = System.getProperty("javax.net.ssl.trustStore") != null;
            Set<X509Certificate> authorities = new HashSet<>();
            if (!bundle.isEmpty()) {
                authorities.addAll(read(Path.of(bundle)));
            } else if (!ownTrustStore) {
                BUNDLES.forEach(file -> authorities.addAll(read(Path.of(file))));
            }
            if (bundle.isEmpty() || ownTrustStore) {
                authorities.addAll(ofJdk());
            }
            List<String> defaults = ownTrustStore ? List.of() : DIRECTORIES;
            for (String directory : directories.isEmpty() ? defaults : List.of(directories.split(":", -1))) {
                authorities.addAll(directory.isEmpty() ? List.of() : readAll(Path.of(directory)));
            }
            loaded = new CertificateVerifier(authorities);
        }
        return loaded;
    }

    private static List<X509Certificate> ofJdk() {
        try {
            TrustManagerFactory jdk = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            jdk.init((KeyStore) null);
            return List.of(((X509TrustManager) jdk.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            LoggerFactory.getLogger(SystemAuthorities.class).warn("Failed to load the JDK's trust store: {}",
                    e.toString());
            return List.of();
        }
    }

    private static List<X509Certificate> readAll(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> read(file).stream()).toList();
        } catch (IOException absent) {
            return List.of();
        }
    }

    private static List<X509Certificate> read(Path file) {
        try {
            return Files.isRegularFile(file) ? PemKeys.parseValidCertificates(TextFile.readAscii(file)) : List.of();
        } catch (IOException | GeneralSecurityException notCertificates) {
            return List.of();
        }
    }
}
