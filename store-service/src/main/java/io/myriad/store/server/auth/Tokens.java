package io.myriad.store.server.auth;

import org.jspecify.annotations.Nullable;

import io.myriad.store.state.AuthState;
import io.myriad.store.state.Caller;

/** Issues and verifies the auth tokens that users get for their password. Thread-safe. */
public interface Tokens {

    /** A new token of a user; null if this member only checks what others have issued. */
    @Nullable
    String issue(String user, AuthState state);

    /** Whether a token stands for the revision at which it was issued, so that any change of users and roles makes it old. */
    boolean arePinned();

    /** Whose a token is; null if it is not valid. */
    @Nullable
    Caller verify(String token, AuthState state);
}
