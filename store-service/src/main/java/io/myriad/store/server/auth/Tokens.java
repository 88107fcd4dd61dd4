package io.myriad.store.server.auth;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.Caller;
import io.myriad.store.state.auth.AuthState;

/** Issues and verifies the auth tokens that users get for their password. Thread-safe. */
public interface Tokens {

    /** Issues a token for a user; returns null if this member has only a verification key. */
    @Nullable
    String issue(String user, AuthState state);

    /**
     * Whether tokens are bound to the auth revision at which they were issued, so that any change of users or roles
     * invalidates them.
     */
    boolean arePinned();

    /** Verifies a token and returns its user; null if it is invalid. */
    @Nullable
    Caller verify(String token, AuthState state);
}
