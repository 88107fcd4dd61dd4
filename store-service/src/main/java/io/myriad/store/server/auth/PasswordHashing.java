package io.myriad.store.server.auth;

/** Hashes passwords. It is deliberately slow and must not run on an event loop. Thread-safe. */
public interface PasswordHashing {

    /** Hashes a password with a new salt. Throws {@link IllegalArgumentException} if it is too long. */
    String hash(String password);

    /** Whether a password matches a hash. Returns false for a malformed hash. */
    boolean matches(String password, String hash);
}
