package io.myriad.apiserver.encryption;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * {@code aesgcm}: a 12-byte nonce, the ciphertext, a 16-byte tag. The storage key is the authenticated data. Nonces are
 * random, so a key must be rotated before it has encrypted a few billion values.
 */
final class AesGcm implements ValueCipher {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;

    private final SecretKeySpec key;
    private final SecureRandom random;

    AesGcm(byte[] key, SecureRandom random) {
        this.key = new SecretKeySpec(key, "AES");
        this.random = random;
    }

    private Cipher cipher(int mode, byte[] nonce, int from, byte[] place) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce, from, NONCE_BYTES));
        cipher.updateAAD(place);
        return cipher;
    }

    @Override
    public byte[] encrypt(byte[] value, byte[] place) throws GeneralSecurityException {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] result = new byte[NONCE_BYTES + value.length + TAG_BYTES];
        System.arraycopy(nonce, 0, result, 0, NONCE_BYTES);
        cipher(Cipher.ENCRYPT_MODE, nonce, 0, place).doFinal(value, 0, value.length, result, NONCE_BYTES);
        return result;
    }

    @Override
    public byte[] decrypt(byte[] stored, int from, byte[] place) throws GeneralSecurityException {
        if (stored.length - from < NONCE_BYTES + TAG_BYTES) {
            throw new GeneralSecurityException("the stored data was shorter than the required size");
        }
        return cipher(Cipher.DECRYPT_MODE, stored, from, place).doFinal(stored, from + NONCE_BYTES,
                stored.length - from - NONCE_BYTES);
    }
}
