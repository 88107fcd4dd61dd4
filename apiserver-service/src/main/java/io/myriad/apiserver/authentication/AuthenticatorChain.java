package io.myriad.apiserver.authentication;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Tries authenticators in order; the first one that accepts the credentials decides. Authenticated users are added to
 * {@code system:authenticated}. Requests without credentials are anonymous if that is enabled; invalid credentials
 * are always rejected.
 */
public final class AuthenticatorChain implements Authenticator {
    private final List<Authenticator> authenticators;
    private final AnonymousAccess anonymous;

    /**
     * @param authenticators the authenticators, in the order in which they are tried
     * @param anonymous which requests are served without credentials, as {@link User#ANONYMOUS}
     */
    public AuthenticatorChain(List<Authenticator> authenticators, AnonymousAccess anonymous) {
        this.authenticators = List.copyOf(authenticators);
        this.anonymous = anonymous;
    }

    @Override
    public @Nullable User authenticate(Credentials credentials) {
        for (Authenticator authenticator : authenticators) {
            User user = authenticator.authenticate(credentials);
            if (user != null) {
                return user.authenticated();
            }
        }
        // A request whose certificate no authenticator accepts is treated as having none.
        return credentials.bearerToken() == null && anonymous.allows(credentials.path()) ? User.ANONYMOUS : null;
    }
}
