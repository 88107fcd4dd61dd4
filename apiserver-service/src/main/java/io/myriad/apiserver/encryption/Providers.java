package io.myriad.apiserver.encryption;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** The ordered encryption providers of some resources: the first encrypts, and all can decrypt. Immutable. */
record Providers(List<Key> keys) {
    /** The prefix of every encrypted value. */
    private static final byte[] ENCRYPTED = "k8s:enc:".getBytes(StandardCharsets.US_ASCII);
    /** The identity provider, for resources that are not configured. */
    static final Providers PLAIN = new Providers(List.of(new Key("", null)));

    /**
     * A named key of a provider.
     *
     * @param prefix the prefix of its values, such as {@code k8s:enc:aescbc:v1:NAME:}; empty for the identity provider
     * @param cipher the cipher; null for the identity provider
     */
    record Key(byte[] prefix, @Nullable ValueCipher cipher) {
        Key(String prefix, @Nullable ValueCipher cipher) {
            this(prefix.getBytes(StandardCharsets.UTF_8), cipher);
        }

        boolean wrote(byte[] stored) {
            return cipher == null ? !startsWith(stored, ENCRYPTED) : startsWith(stored, prefix);
        }
    }

    private static boolean startsWith(byte[] bytes, byte[] start) {
        return bytes.length >= start.length && Arrays.equals(bytes, 0, start.length, start, 0, start.length);
    }

    byte[] write(byte[] value, String place) throws GeneralSecurityException {
        Key first = keys.getFirst();
        if (first.cipher == null) {
            return value;
        }
        byte[] encrypted = first.cipher.encrypt(value, place.getBytes(StandardCharsets.UTF_8));
        byte[] stored = Arrays.copyOf(first.prefix, first.prefix.length + encrypted.length);
        System.arraycopy(encrypted, 0, stored, first.prefix.length, encrypted.length);
        return stored;
    }

    /** @throws GeneralSecurityException if no key can decrypt the value; the message contains none of its data */
    byte[] read(byte[] stored, String place) throws GeneralSecurityException {
        GeneralSecurityException reason = null;
        for (Key key : keys) {
            if (!key.wrote(stored)) {
                continue;
            }
            if (key.cipher == null) {
                return stored;
            }
            try {
                return key.cipher.decrypt(stored, key.prefix.length, place.getBytes(StandardCharsets.UTF_8));
            } catch (GeneralSecurityException e) {
                // Try the next key: two keys may share a name during a rotation.
                reason = e;
            }
        }
        throw reason != null ? reason : new GeneralSecurityException("no matching key in the encryption configuration");
    }

    /** Whether a value is stale, that is, not encrypted with the current write key. */
    boolean isOutdated(byte[] stored, String place) {
        Key first = keys.getFirst();
        if (!first.wrote(stored)) {
            return true;
        }
        try {
            if (first.cipher != null) {
                first.cipher.decrypt(stored, first.prefix.length, place.getBytes(StandardCharsets.UTF_8));
                return first.cipher.isOutdated(stored, first.prefix.length);
            }
            return false;
        } catch (GeneralSecurityException e) {
            return true;
        }
    }
}
