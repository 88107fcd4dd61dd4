package io.myriad.apiserver.authentication;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import com.github.benmanes.caffeine.cache.Cache;
import org.jspecify.annotations.Nullable;

import io.myriad.api.cache.Caches;
import io.myriad.certificates.CertificateSubject;

/**
 * Authenticates by client certificate: the common name is the user name, the organizations are the groups. The caller
 * has verified the chain. Thread-safe.
 */
public final class CertificateAuthenticator implements Authenticator {
    /** The key in the user's {@code extra} that identifies the credential. */
    public static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";

    private static final int MAX_CACHED = 20_000;

    /** Caches users by certificate, since every request on a connection presents the same one. */
    private final Cache<X509Certificate, User> cache = Caches.withMaximumSize(MAX_CACHED);

    @Override
    public @Nullable User authenticate(Credentials credentials) {
        if (credentials.certificates().isEmpty()) {
            return null;
        }
        X509Certificate leaf = credentials.certificates().getFirst();
        User known = cache.getIfPresent(leaf);
        if (known != null) {
            return known;
        }
        User user = read(leaf);
        if (user != null) {
            cache.put(leaf, user);
        }
        return user;
    }

    private static @Nullable User read(X509Certificate leaf) {
        try {
            CertificateSubject subject = CertificateSubject.of(leaf);
            if (subject.commonName().isEmpty()) {
                return null;
            }
            String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(leaf.getEncoded()));
            return new User(subject.commonName(), subject.uid(), subject.organizations(),
                    Map.of(CREDENTIAL_ID, List.of("X509SHA256=" + hash)));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return null;
        }
    }
}
