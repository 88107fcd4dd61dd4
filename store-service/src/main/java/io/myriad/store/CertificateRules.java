package io.myriad.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.myriad.certificates.AlternativeNames;
import io.myriad.certificates.CertificateSubject;

/**
 * Restrictions for client certificates beyond their signature by a trusted CA. As with etcd, one matching name is
 * enough.
 *
 * @param revocations certificate revocation list, PEM or DER; read for each connection, so it can be replaced
 * @param commonNames allowed common names; empty: all
 * @param hostnames allowed subject alternative names (DNS names and IP addresses); empty: all
 */
public record CertificateRules(@Nullable Path revocations, Set<String> commonNames, Set<String> hostnames) {

    boolean isEmpty() { return revocations == null && commonNames.isEmpty() && hostnames.isEmpty(); }

    /** Throws if the certificate is not accepted. */
    void check(X509Certificate certificate) throws CertificateException {
        if (revocations != null && isRevoked(certificate, revocations)) {
            throw new CertificateException(
                    "certificate serial " + certificate.getSerialNumber().toString(16) + " revoked");
        }
        if (!commonNames.isEmpty() && !commonNames.contains(commonName(certificate))
                || !hostnames.isEmpty()
                        && hostnames.stream().noneMatch(host -> AlternativeNames.cover(certificate, host))) {
            throw new CertificateException("client certificate authentication failed");
        }
    }

    private static boolean isRevoked(X509Certificate certificate, Path list) throws CertificateException {
        try (InputStream in = Files.newInputStream(list)) {
            // etcd compares only serial numbers, while isRevoked would also require the list to be from the
            // certificate's issuer.
            return ((X509CRL) CertificateFactory.getInstance("X.509").generateCRL(in))
                    .getRevokedCertificate(certificate.getSerialNumber()) != null;
        } catch (IOException | java.security.cert.CRLException e) {
            throw new CertificateException("failed to read certificate revocation list " + list, e);
        }
    }

    private static @Nullable String commonName(X509Certificate certificate) {
        try {
            return CertificateSubject.of(certificate).commonName();
        } catch (IllegalArgumentException unreadable) {
            return null;
        }
    }
}
