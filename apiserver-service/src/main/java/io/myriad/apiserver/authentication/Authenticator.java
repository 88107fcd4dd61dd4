package io.myriad.apiserver.authentication;

import java.security.cert.X509Certificate;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Identifies the user of a request. Thread-safe; may block briefly. */
public interface Authenticator {
    /**
     * The credentials of a request.
     *
     * @param certificates the client's verified certificate chain, leaf first; empty without one
     * @param bearerToken the token of the Authorization header, or null
     * @param path the request path, since anonymous access can be restricted to some paths
     */
    record Credentials(List<X509Certificate> certificates, @Nullable String bearerToken, String path) {
        /** Creates credentials that are not tied to a request path. */
        public Credentials(List<X509Certificate> certificates, @Nullable String bearerToken) {
            this(certificates, bearerToken, "");
        }
    }

    /**
     * Returns the user, or null when the credentials are not valid (401); {@link User#ANONYMOUS} without credentials.
     */
    @Nullable
    User authenticate(Credentials credentials);
}
