package io.myriad.certificates;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Verifies certificate chains as Go's {@code crypto/x509} does, and therefore as Kubernetes and etcd do. Thread-safe.
 *
 * <p>The JDK validates signatures, key sizes and policies of a path. It treats a trust anchor as a bare name and key, so
 * {@link CertificateChecks} and {@link NameConstraints} add Go's rules, which apply to the root as well.
 */
public final class CertificateVerifier {
    /** The limit of Go. It bounds the work that a peer can cause with many intermediates of the same name. */
    private static final int MAX_ISSUERS_TRIED = 100;
    private static final String POLICY_CONSTRAINTS = "2.5.29.36";

    /** The extended key usage that every certificate of a chain must allow. */
    public enum Usage {
        SERVER("1.3.6.1.5.5.7.3.1"), CLIENT("1.3.6.1.5.5.7.3.2");

        final String oid;

        Usage(String oid) {
            this.oid = oid;
        }
    }

    private final List<X509Certificate> roots;

    /** @param roots the trusted certificates; without any, no chain is valid */
    public CertificateVerifier(Collection<X509Certificate> roots) {
        this.roots = List.copyOf(roots);
    }

    public List<X509Certificate> roots() {
        return roots;
    }

    /**
     * Returns a valid path from the leaf to a root, both included. It does not check the name of a server.
     *
     * @param presented the peer's leaf, followed by possible intermediates in any order
     * @throws CertificateException if there is no such path; it has the message that Go gives
     */
    public List<X509Certificate> verify(List<X509Certificate> presented, Usage usage, Instant now)
            throws CertificateException {
        if (presented.isEmpty()) {
            throw new CertificateException("tls: peer didn't provide a certificate");
        }
        X509Certificate leaf = presented.getFirst();
        CertificateChecks.check(leaf, usage, now);
        if (roots.contains(leaf)) {
            return List.of(leaf);
        }
        Search search = new Search(presented.subList(1, presented.size()), usage, now);
        List<X509Certificate> path = search.complete(List.of(leaf));
        if (path == null) {
            throw search.failure == null
                    ? new CertificateException("x509: certificate signed by unknown authority")
                    : search.failure;
        }
        return path;
    }

    /** A depth-first search for a path, which prefers roots to intermediates. */
    private final class Search {
        private final List<X509Certificate> intermediates;
        private final Usage usage;
        private final Instant now;
        private int issuersTried;
        private @Nullable CertificateException failure;

        Search(List<X509Certificate> intermediates, Usage usage, Instant now) {
            this.intermediates = intermediates;
            this.usage = usage;
            this.now = now;
        }

        @Nullable
        List<X509Certificate> complete(List<X509Certificate> path) {
            List<X509Certificate> found = extend(path, roots, true);
            return found == null ? extend(path, intermediates, false) : found;
        }

        private @Nullable List<X509Certificate> extend(List<X509Certificate> path, List<X509Certificate> candidates,
                boolean areRoots) {
            byte[] issuerName = path.getLast().getIssuerX500Principal().getEncoded();
            for (X509Certificate issuer : candidates) {
                if (!Arrays.equals(issuerName, issuer.getSubjectX500Principal().getEncoded())) {
                    continue;
                }
                if (++issuersTried > MAX_ISSUERS_TRIED) {
                    failure = new CertificateException(
                            "x509: signature check attempts limit reached while verifying certificate chain");
                    return null;
                }
                List<X509Certificate> found = path.contains(issuer) ? null : through(path, issuer, areRoots);
                if (found != null) {
                    return found;
                }
            }
            return null;
        }

        private @Nullable List<X509Certificate> through(List<X509Certificate> path, X509Certificate issuer,
                boolean isRoot) {
            try {
                CertificateChecks.checkIssuer(issuer, isRoot, path);
                CertificateChecks.check(issuer, usage, now);
                NameConstraints.check(issuer, path);
                List<X509Certificate> longer = Stream.concat(path.stream(), Stream.of(issuer)).toList();
                if (!isRoot) {
                    return complete(longer);
                }
                validate(longer, now);
                return longer;
            } catch (CertificateException e) {
                failure = failure == null ? e : failure;
                return null;
            }
        }
    }

    /**
     * Has the JDK validate a path. The JDK would apply name constraints to subjects too, and so reject most client
     * certificates. A constrained intermediate therefore becomes the trust anchor of the certificates below it, unless
     * policy constraints need the whole path.
     */
    private static void validate(List<X509Certificate> path, Instant now) throws CertificateException {
        boolean whole = path.stream().anyMatch(one -> one.getExtensionValue(POLICY_CONSTRAINTS) != null);
        List<X509Certificate> below = new ArrayList<>(List.of(path.getFirst()));
        for (int i = 1; i < path.size(); i++) {
            if (i == path.size() - 1 || (!whole && NameConstraints.arePresentIn(path.get(i)))) {
                validate(below, path.get(i), now);
                below.clear();
            }
            below.add(path.get(i));
        }
    }

    private static void validate(List<X509Certificate> certificates, X509Certificate anchor, Instant now)
            throws CertificateException {
        try {
            PKIXParameters parameters = new PKIXParameters(
                    Set.of(new TrustAnchor(anchor.getSubjectX500Principal(), anchor.getPublicKey(), null)));
            parameters.setDate(Date.from(now));
            parameters.setRevocationEnabled(false);
            parameters.setPolicyQualifiersRejected(false);
            parameters.addCertPathChecker(new KnownExtensions());
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(certificates), parameters);
        } catch (GeneralSecurityException e) {
            // Without a cause, since clients report the message of the root cause.
            throw new CertificateException("x509: no valid chains built: " + e.getMessage());
        }
    }

    /** Lets the JDK accept the critical extensions that Go knows. */
    private static final class KnownExtensions extends PKIXCertPathChecker {
        @Override
        public void init(boolean forward) {}

        @Override
        public boolean isForwardCheckingSupported() { return true; }

        @Override
        public Set<String> getSupportedExtensions() { return CertificateChecks.KNOWN_EXTENSIONS; }

        @Override
        public void check(Certificate certificate, Collection<String> unresolved) {
            unresolved.removeAll(CertificateChecks.KNOWN_EXTENSIONS);
        }
    }
}
