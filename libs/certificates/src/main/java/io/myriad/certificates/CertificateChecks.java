package io.myriad.certificates;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rules of Go's {@code crypto/x509} for one certificate of a path. */
final class CertificateChecks {
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String EXTENDED_KEY_USAGE = "2.5.29.37";
    private static final String KEY_USAGE = "2.5.29.15";

    /**
     * The extensions that may be critical: the usages, basic constraints, alternative names and their constraints, CRL
     * distribution points, and the four about policies.
     */
    static final Set<String> KNOWN_EXTENSIONS = Set.of(KEY_USAGE, EXTENDED_KEY_USAGE, BASIC_CONSTRAINTS,
            AlternativeNames.OID, NameConstraints.OID, "2.5.29.31", "2.5.29.32", "2.5.29.33", "2.5.29.36", "2.5.29.54");

    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int KEY_CERT_SIGN = 5;
    private static final Set<String> SIGNATURE_ALGORITHMS = Set.of("SHA256withRSA", "SHA384withRSA", "SHA512withRSA",
            "SHA256withECDSA", "SHA384withECDSA", "SHA512withECDSA", "Ed25519");
    private static final String PSS = "RSASSA-PSS";
    /** The digests that RSASSA-PSS may use, with the length in bytes that its salt must have. */
    private static final Map<String, Integer> PSS_DIGESTS = Map.of("SHA-256", 32, "SHA-384", 48, "SHA-512", 64);

    private CertificateChecks() {}

    /** Checks what is required of a leaf, an intermediate and a root alike. */
    static void check(X509Certificate certificate, CertificateVerifier.Usage usage, Instant now)
            throws CertificateException {
        if (certificate.getSerialNumber().signum() < 0) {
            throw new CertificateException("x509: negative serial number");
        }
        Set<String> critical = certificate.getCriticalExtensionOIDs();
        if (critical != null && !KNOWN_EXTENSIONS.containsAll(critical)) {
            throw new CertificateException("x509: unhandled critical extension");
        }
        Instant notBefore = certificate.getNotBefore().toInstant();
        Instant notAfter = certificate.getNotAfter().toInstant();
        if (now.isBefore(notBefore) || now.isAfter(notAfter)) {
            throw new CertificateException("x509: certificate has expired or is not yet valid: current time "
                    + now.truncatedTo(ChronoUnit.SECONDS)
                    + (now.isBefore(notBefore) ? " is before " + notBefore : " is after " + notAfter));
        }
        List<String> usages = certificate.getExtendedKeyUsage();
        // The JDK reports an extension that it cannot parse as absent.
        boolean allowed = usages == null
                ? certificate.getExtensionValue(EXTENDED_KEY_USAGE) == null
                : usages.isEmpty() || usages.contains(usage.oid) || usages.contains(ANY_USAGE);
        if (!allowed) {
            throw new CertificateException("x509: certificate specifies an incompatible key usage");
        }
    }

    /**
     * Checks that a certificate has signed the last one of a path, and was allowed to.
     *
     * @param path the certificates below the issuer, leaf first
     */
    static void checkIssuer(X509Certificate issuer, boolean isRoot, List<X509Certificate> path)
            throws CertificateException {
        X509Certificate issued = path.getLast();
        if (!hasSecureSignature(issued)) {
            throw unknownAuthority(issuer,
                    "x509: cannot verify signature: insecure algorithm " + issued.getSigAlgName());
        }
        try {
            issued.verify(issuer.getPublicKey());
        } catch (GeneralSecurityException e) {
            throw unknownAuthority(issuer, "x509: signature verification failure");
        }
        // Certificates before version 3 have no extensions, and so cannot say that they are CAs.
        boolean legacyRoot = isRoot && issuer.getVersion() < 3;
        if (!legacyRoot && (issuer.getBasicConstraints() < 0 || !maySignCertificates(issuer))) {
            throw unknownAuthority(issuer,
                    "x509: invalid signature: parent certificate cannot sign this kind of certificate");
        }
        if (!legacyRoot && path.size() - 1 > issuer.getBasicConstraints()) {
            throw new CertificateException("x509: too many intermediates for path length constraint");
        }
    }

    private static boolean maySignCertificates(X509Certificate issuer) {
        boolean[] usages = issuer.getKeyUsage();
        return usages == null ? issuer.getExtensionValue(KEY_USAGE) == null : usages[KEY_CERT_SIGN];
    }

    private static boolean hasSecureSignature(X509Certificate certificate) {
        if (!certificate.getSigAlgName().equals(PSS) || certificate.getSigAlgParams() == null) {
            return SIGNATURE_ALGORITHMS.contains(certificate.getSigAlgName());
        }
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance(PSS);
            parameters.init(certificate.getSigAlgParams());
            PSSParameterSpec pss = parameters.getParameterSpec(PSSParameterSpec.class);
            return PSS_DIGESTS.getOrDefault(pss.getDigestAlgorithm(), -1) == pss.getSaltLength()
                    && pss.getMGFParameters() instanceof MGF1ParameterSpec mask
                    && mask.getDigestAlgorithm().equals(pss.getDigestAlgorithm());
        } catch (GeneralSecurityException | IOException e) {
            return false;
        }
    }

    private static CertificateException unknownAuthority(X509Certificate candidate, String reason) {
        return new CertificateException("x509: certificate signed by unknown authority (possibly because of \"" + reason
                + "\" while trying to verify candidate authority certificate \"" + candidate.getSubjectX500Principal()
                + "\")");
    }
}
