package io.myriad.apiserver.http.filter;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;

/**
 * Verifies client certificates against the certificate authorities, including their extended key usage. A valid result is
 * cached until a certificate expires or the CAs change, since nothing is revoked; an invalid one for a minute.
 */
public final class ClientCertificates {
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final int MAX_CACHED = 20_000;
    private static final long INVALID_MILLIS = 60_000;

    /** A result, and the period for which it holds. It holds for no earlier time, in case the clock is set back. */
    private record Result(boolean valid, long fromMillis, long untilMillis) {
        static Result invalid(long nowMillis) {
            return new Result(false, nowMillis, nowMillis + INVALID_MILLIS);
        }

        boolean isFresh(long nowMillis) {
            return nowMillis >= fromMillis && nowMillis < untilMillis;
        }
    }

    /** A set of CAs with its cached verification results, which are discarded when the CAs change. */
    private record Trust(List<X509Certificate> authorities, Set<TrustAnchor> anchors,
            Cache<X509Certificate, Result> cache) {
        static Trust in(List<X509Certificate> authorities) {
            return new Trust(authorities, authorities.stream().map(authority -> new TrustAnchor(authority, null))
                    .collect(Collectors.toUnmodifiableSet()), Caches.withMaximumSize(MAX_CACHED));
        }
    }

    private final Supplier<List<X509Certificate>> authorities;
    private final InstantSource clock;
    private volatile Trust trust;

    /** @param authorities supplies the current client CAs */
    public ClientCertificates(Supplier<List<X509Certificate>> authorities, InstantSource clock) {
        this.authorities = authorities;
        this.clock = clock;
        this.trust = Trust.in(authorities.get());
    }

    @SuppressWarnings("ReferenceEquality") // The list is a new instance after each reload of the CA file.
    private Trust trust() {
        List<X509Certificate> now = authorities.get();
        Trust known = trust;
        if (known.authorities != now) {
            known = Trust.in(now);
            trust = known;
        }
        return known;
    }

    /** Whether the chain, leaf first, is currently valid and issued by one of the CAs. */
    boolean verify(List<X509Certificate> chain) {
        Trust current = trust();
        if (chain.isEmpty() || current.anchors.isEmpty()) {
            return false;
        }
        long now = clock.millis();
        Cache<X509Certificate, Result> remembered = current.cache;
        Result known = remembered.getIfPresent(chain.getFirst());
        if (known != null && known.isFresh(now)) {
            return known.valid();
        }
        Result result = build(chain, current.anchors, now);
        remembered.put(chain.getFirst(), result);
        return result.valid();
    }

    /** Whether the extended key usage allows client authentication. This also applies to CA certificates. */
    private static boolean isForClients(X509Certificate certificate) throws CertificateParsingException {
        List<String> purposes = certificate.getExtendedKeyUsage();
        return purposes == null || purposes.contains(CLIENT_AUTH) || purposes.contains(ANY_PURPOSE);
    }

    private static Result build(List<X509Certificate> chain, Set<TrustAnchor> anchors, long nowMillis) {
        try {
            X509CertSelector leaf = new X509CertSelector();
            leaf.setCertificate(chain.getFirst());
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, leaf);
            parameters.addCertStore(
                    CertStore.getInstance("Collection", new CollectionCertStoreParameters(chain)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(new Date(nowMillis));
            PKIXCertPathBuilderResult result = (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX")
                    .build(parameters);
            long untilMillis = chain.getFirst().getNotAfter().getTime();
            for (Certificate certificate : result.getCertPath().getCertificates()) {
                if (!isForClients((X509Certificate) certificate)) {
                    return Result.invalid(nowMillis);
                }
                untilMillis = Math.min(untilMillis, ((X509Certificate) certificate).getNotAfter().getTime());
            }
            return isForClients(result.getTrustAnchor().getTrustedCert())
                    ? new Result(true, nowMillis, untilMillis)
                    : Result.invalid(nowMillis);
        } catch (GeneralSecurityException e) {
            return Result.invalid(nowMillis);
        }
    }
}
