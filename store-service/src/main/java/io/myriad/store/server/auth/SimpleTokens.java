package io.myriad.store.server.auth;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.function.LongSupplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.Caller;
import io.myriad.store.state.auth.AuthState;

/**
 * Stateless tokens: user name, auth revision and expiry in milliseconds since 1970, signed (HMAC-SHA256) with a secret
 * that the cluster creates when authentication is enabled. Every member can verify them, none stores them, and they
 * survive restarts. They become invalid when the password changes, the user is deleted or authentication is disabled.
 *
 * <p>etcd's simple tokens are random, stored by each member, and extended by use. These expire a fixed time after they
 * were issued, and clients then request another.
 */
public final class SimpleTokens implements Tokens {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int PARTS = 4;
    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();

    private final long ttlMillis;
    private final LongSupplier currentTimeMillis;

    /**
     * @param ttlMillis the lifetime of a token
     * @param currentTimeMillis the wall clock; members' clocks must not differ by minutes
     */
    public SimpleTokens(long ttlMillis, LongSupplier currentTimeMillis) {
        this.ttlMillis = ttlMillis;
        this.currentTimeMillis = currentTimeMillis;
    }

    @Override
    public String issue(String user, AuthState state) {
        String content = ENCODER.encodeToString(user.getBytes(StandardCharsets.UTF_8)) + "." + state.revision() + "."
                + (currentTimeMillis.getAsLong() + ttlMillis);
        return content + "." + ENCODER.encodeToString(sign(content, state));
    }

    @Override
    public boolean arePinned() {
        return false;
    }

    @Override
    public @Nullable Caller verify(String token, AuthState state) {
        String[] parts = token.split("\\.", PARTS + 1);
        if (parts.length != PARTS) {
            return null;
        }
        try {
            byte[] signature = Base64.getUrlDecoder().decode(parts[3]);
            String content = token.substring(0, token.length() - parts[3].length() - 1);
            if (!MessageDigest.isEqual(signature, sign(content, state))
                    || Long.parseLong(parts[2]) < currentTimeMillis.getAsLong()) {
                return null;
            }
            String user = new String(Base64.getUrlDecoder().decode(parts[0]), StandardCharsets.UTF_8);
            AuthState.Account account = state.account(user);
            return account == null || Long.parseLong(parts[1]) < account.since()
                    ? null
                    : new Caller(user, state.revision());
        } catch (IllegalArgumentException e) {
            return null; // not base64, or not a number
        }
    }

    private static byte[] sign(String content, AuthState state) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(state.secret().toByteArray(), ALGORITHM));
            return mac.doFinal(content.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
    }
}
