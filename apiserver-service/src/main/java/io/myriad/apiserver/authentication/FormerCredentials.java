package io.myriad.apiserver.authentication;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.apiserver.authentication.Authenticator.Credentials;
import io.myriad.certificates.CertificateAuthority;

/**
 * Counts by user the requests whose credentials a rotation is about to invalidate: certificates of another client CA
 * than the first, and tokens of another service account key than the signing one. Thread-safe.
 */
public final class FormerCredentials implements Authenticator {
    private static final int MAX_USERS = 1_000;
    private static final String OTHER_USERS = "(others)";
    private static final int MAX_CERTIFICATES = 20_000;

    private final Authenticator authenticator;
    private final Supplier<List<X509Certificate>> authorities;
    private final Predicate<String> isFormerToken;
    private final Cache<List<X509Certificate>, Boolean> signatures = Caches.withMaximumSize(MAX_CERTIFICATES);
    private final Map<String, Long> requests = new ConcurrentHashMap<>();

    public FormerCredentials(Authenticator authenticator, Supplier<List<X509Certificate>> authorities,
            Predicate<String> isFormerToken) {
        this.authenticator = authenticator;
        this.authorities = authorities;
        this.isFormerToken = isFormerToken;
    }

    @Override
    public @Nullable User authenticate(Credentials credentials) {
        User user = authenticator.authenticate(credentials);
        if (user != null && isFormer(credentials)) {
            boolean listed = requests.size() < MAX_USERS || requests.containsKey(user.name());
            requests.merge(listed ? user.name() : OTHER_USERS, 1L, Long::sum);
        }
        return user;
    }

    private boolean isFormer(Credentials credentials) {
        if (credentials.certificates().isEmpty()) {
            return credentials.bearerToken() != null && isFormerToken.test(credentials.bearerToken());
        }
        List<X509Certificate> trusted = authorities.get();
        return trusted.size() > 1 && !signatures.get(List.of(credentials.certificates().getLast(), trusted.getFirst()),
                pair -> CertificateAuthority.isSignedBy(pair.getFirst(), pair.getLast()));
    }

    /** Returns the number of such requests since the server's start, by user. */
    public Map<String, Long> requests() {
        return Map.copyOf(requests);
    }
}
