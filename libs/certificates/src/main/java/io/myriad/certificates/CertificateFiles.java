package io.myriad.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Follows the certificate files of a service for monitoring. Files are read on demand and validated as for TLS, and an
 * invalid file leaves the previous certificates in place, as it does in the service.
 *
 * @param consumer receives the usage of each configured file, and a supplier of its certificates
 */
public record CertificateFiles(BiConsumer<String, Supplier<List<X509Certificate>>> consumer) {
    /** Adds a certificate chain that the service reloads. Does nothing if it is not configured. */
    public CertificateFiles credential(String usage, @Nullable Path certificate, @Nullable Path key) {
        if (certificate != null && key != null) {
            consumer.accept(usage, new LastValid(() -> CredentialChain.read(certificate, key).chain()));
        }
        return this;
    }

    /** Adds a CA bundle that the service reloads. Does nothing if it is not configured. */
    public CertificateFiles authorities(String usage, @Nullable Path file) {
        if (file != null) {
            consumer.accept(usage, new LastValid(() -> PemKeys.readCertificates(file)));
        }
        return this;
    }

    /** Adds a CA bundle that the service reads only once. Does nothing if it is not configured. */
    public CertificateFiles fixedAuthorities(String usage, @Nullable Path file) {
        if (file != null) {
            List<X509Certificate> read = new LastValid(() -> PemKeys.readCertificates(file)).get();
            consumer.accept(usage, () -> read);
        }
        return this;
    }

    private static final class LastValid implements Supplier<List<X509Certificate>> {
        private final Reloaded.Source<List<X509Certificate>> source;
        private List<X509Certificate> last = List.of();

        LastValid(Reloaded.Source<List<X509Certificate>> source) {
            this.source = source;
        }

        @Override
        public synchronized List<X509Certificate> get() {
            try {
                last = source.read();
            } catch (IOException | IllegalArgumentException e) {
                // The part of the service that uses the file reports this.
            }
            return last;
        }
    }
}
