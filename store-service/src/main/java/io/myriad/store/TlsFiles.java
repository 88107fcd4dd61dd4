package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.CertificateAuthority;
import io.myriad.certificates.Credential;
import io.myriad.certificates.KeyPairs;
import io.myriad.flags.InvalidFlagException;

/**
 * The certificate, key and trusted CAs of a listener.
 *
 * @param selfSigned whether the member generates the certificate and key; such members do not verify each other's
 * @param trustedAuthorities null for the system's CAs
 * @param clientCertificates whether clients must present a certificate
 * @param rules further restrictions on certificates that a trusted CA has signed
 */
public record TlsFiles(@Nullable Path certificate, @Nullable Path key, boolean selfSigned,
        @Nullable Path trustedAuthorities, boolean clientCertificates, CertificateRules rules) {

    /**
     * Checks that the flags fit together, and falls back to a self-signed certificate.
     *
     * @param prefix the prefix of the flags' names, for errors
     * @param generated the directory for a self-signed certificate; null to generate none
     */
    TlsFiles validated(String prefix, @Nullable Path generated) {
        String authorities = prefix + "trusted-ca-file";
        if (clientCertificates && trustedAuthorities == null) {
            throw new InvalidFlagException(prefix + "client-cert-auth needs " + authorities);
        }
        if (!rules.isEmpty() && trustedAuthorities == null) {
            throw new InvalidFlagException("flags that restrict certificates need " + authorities);
        }
        if (!rules.commonNames().isEmpty() && !rules.hostnames().isEmpty()) {
            throw new InvalidFlagException(
                    prefix + "cert-allowed-cn and " + prefix + "cert-allowed-hostname are mutually exclusive");
        }
        return generated == null || isConfigured()
                ? this
                : new TlsFiles(generated.resolve("cert.pem"), generated.resolve("key.pem"), true, null, false, rules);
    }

    boolean isConfigured() { return certificate != null && key != null; }

    /**
     * Generates the self-signed certificate if it is missing or expired. A valid one and the key are kept, since clients
     * may trust them.
     *
     * @param hosts the subject alternative names
     */
    void make(List<String> hosts, Duration validity) throws IOException {
        if (!selfSigned || certificate == null || key == null) {
            return;
        }
        InstantSource clock = InstantSource.system();
        boolean valid = Files.exists(certificate) && Files.exists(key) && Credential.read(certificate, key)
                .certificate().getNotAfter().toInstant().isAfter(clock.instant());
        if (!valid) {
            Files.createDirectories(certificate.getParent());
            CertificateAuthority.selfSigned(KeyPairs.readOrGenerate(key), "etcd", hosts, validity, clock)
                    .write(certificate, key);
        }
    }

    /** Returns a copy with another certificate, for outgoing connections. */
    TlsFiles showing(@Nullable Path otherCertificate, @Nullable Path otherKey) {
        return otherCertificate == null
                ? this
                : new TlsFiles(otherCertificate, otherKey, selfSigned, trustedAuthorities, clientCertificates, rules);
    }

    /** Returns a copy that trusts other CAs. */
    TlsFiles trusting(Path otherAuthorities) {
        return new TlsFiles(certificate, key, selfSigned, otherAuthorities, clientCertificates,
                new CertificateRules(null, Set.of(), Set.of()));
    }
}
