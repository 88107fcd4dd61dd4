package io.myriad.apiserver.encryption;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** {@code aescbc}: a 16-byte IV, then the ciphertext with PKCS #7 padding. Not authenticated. */
final class AesCbc implements ValueCipher {
    private static final int BLOCK_BYTES = 16;

    private final SecretKeySpec key;
    private final SecureRandom random;

    AesCbc(byte[] key, SecureRandom random) {
        this.key = new SecretKeySpec(key, "AES");
        this.random = random;
    }

    private static Cipher cipher() throws GeneralSecurityException {
        // The JDK calls PKCS #7 padding PKCS5Padding, regardless of the block size.
        return Cipher.getInstance("AES/CBC/PKCS5Padding");
    }

    @Override
    public byte[] encrypt(byte[] value, byte[] place) throws GeneralSecurityException {
        byte[] start = new byte[BLOCK_BYTES];
        random.nextBytes(start);
        Cipher cipher = cipher();
        cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(start));
        byte[] result = new byte[BLOCK_BYTES + cipher.getOutputSize(value.length)];
        System.arraycopy(start, 0, result, 0, BLOCK_BYTES);
        cipher.doFinal(value, 0, value.length, result, BLOCK_BYTES);
        return result;
    }

    @Override
    public byte[] decrypt(byte[] stored, int from, byte[] place) throws GeneralSecurityException {
        if (stored.length - from < 2 * BLOCK_BYTES) {
            throw new GeneralSecurityException("the stored data was shorter than the required size");
        }
        Cipher cipher = cipher();
        cipher.init(Cipher.DECRYPT_MODE, key, new IvParameterSpec(stored, from, BLOCK_BYTES));
        return cipher.doFinal(stored, from + BLOCK_BYTES, stored.length - from - BLOCK_BYTES);
    }
}
