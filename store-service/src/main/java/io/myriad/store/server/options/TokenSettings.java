package io.myriad.store.server.options;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;

/** The type of auth tokens, as set by {@code --auth-token}. */
public sealed interface TokenSettings {
    String FLAG = "--auth-token";
    /** The options that may follow {@code jwt} in the flag. */
    Set<String> JWT_PARTS = Set.of("pub-key", "priv-key", "sign-method", "ttl");
    /** The supported JWT signing algorithms. */
    Set<String> SIGN_METHODS = Set.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512",
            "HS256", "HS384", "HS512");

    /**
     * Simple tokens, signed with a secret of the cluster.
     *
     * @param ttlMillis the lifetime of a token
     */
    record Simple(long ttlMillis) implements TokenSettings {}

    /**
     * JSON Web Tokens, which external issuers can create too.
     *
     * @param signMethod the signing algorithm, such as {@code RS256}
     * @param publicKey the verification key; null to derive it from the private key
     * @param privateKey the signing key, or the secret for HS algorithms; null if this member only verifies tokens
     * @param ttlMillis the lifetime of a token
     */
    record Jwt(String signMethod, @Nullable Path publicKey, @Nullable Path privateKey,
            long ttlMillis) implements TokenSettings {}

    static TokenSettings of(String token, int ttlSeconds) {
        long ttlMillis = TimeUnit.SECONDS.toMillis(ttlSeconds);
        String[] parts = token.split(",");
        if (parts[0].equals("simple") && parts.length == 1) {
            return new Simple(ttlMillis);
        }
        if (!parts[0].equals("jwt")) {
            throw InvalidFlagException.expecting(FLAG, parts[0], "simple or jwt,...");
        }
        Map<String, String> given = new HashMap<>();
        for (int i = 1; i < parts.length; i++) {
            int separator = parts[i].indexOf('=');
            String key = separator < 0 ? parts[i] : parts[i].substring(0, separator);
            if (separator < 0 || !JWT_PARTS.contains(key)) {
                throw new InvalidFlagException("invalid part \"" + key + "\" of " + FLAG + ": one of "
                        + new TreeSet<>(JWT_PARTS) + " with a value is expected");
            }
            given.put(key, parts[i].substring(separator + 1));
        }
        String method = given.getOrDefault("sign-method", "");
        String publicKey = given.get("pub-key");
        String privateKey = given.get("priv-key");
        if (!SIGN_METHODS.contains(method)) {
            throw InvalidFlagException.expecting("sign-method of " + FLAG, method,
                    "one of " + new TreeSet<>(SIGN_METHODS));
        }
        if (publicKey == null && privateKey == null) {
            throw new InvalidFlagException(FLAG + ": neither pub-key nor priv-key is given");
        }
        return new Jwt(method, publicKey == null ? null : Path.of(publicKey),
                privateKey == null ? null : Path.of(privateKey),
                FlagValues.parseDuration("ttl of " + FLAG, given.getOrDefault("ttl", "5m")).toMillis());
    }
}
