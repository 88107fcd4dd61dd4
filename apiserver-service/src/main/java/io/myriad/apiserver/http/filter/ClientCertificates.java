package io.myriad.apiserver.http.filter;

import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Cache;

import io.myriad.api.cache.Caches;
import io.myriad.certificates.CertificateVerifier;

/**
 * Verifies the certificate chains of clients. A valid result is cached until a certificate expires or the CAs change,
 * since nothing is revoked; an invalid one for a minute.
 */
public final class ClientCertificates {
    /** The encoded size of the cached chains: enough for 20,000 nodes. Clients choose the size of their chains. */
    private static final int MAX_CACHED_BYTES = 16 << 20;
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
    private record Trust(List<X509Certificate> authorities, CertificateVerifier verifier,
            Cache<List<X509Certificate>, Result> cache) {
        static Trust in(List<X509Certificate> authorities) {
            return new Trust(authorities, new CertificateVerifier(authorities), Caches.withMaximumWeight(
                    MAX_CACHED_BYTES, (chain, _) -> chain.stream().mapToInt(Trust::encodedSize).sum()));
        }

        private static int encodedSize(X509Certificate certificate) {
            try {
                return certificate.getEncoded().length;
            } catch (CertificateEncodingException e) {
                throw new IllegalArgumentException(e);
            }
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
        if (chain.isEmpty() || current.authorities.isEmpty()) {
            return false;
        }
        long now = clock.millis();
        Result known = current.cache.getIfPresent(chain);
        if (known != null && known.isFresh(now)) {
            return known.valid();
        }
        Result result = verify(chain, current.verifier, now);
        current.cache.put(List.copyOf(chain), result);
        return result.valid();
    }

    private static Result verify(List<X509Certificate> chain, CertificateVerifier verifier, long nowMillis) {
        try {
            return new Result(true, nowMillis,
                    verifier.verify(chain, CertificateVerifier.Usage.CLIENT, Instant.ofEpochMilli(nowMillis)).stream()
                            .mapToLong(certificate -> certificate.getNotAfter().getTime()).min().orElseThrow());
        } catch (CertificateException e) {
            return Result.invalid(nowMillis);
        }
    }
}
