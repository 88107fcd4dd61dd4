package io.myriad.apiserver.encryption;

import java.security.GeneralSecurityException;

/** Encrypts and decrypts values with one key. Thread-safe. */
interface ValueCipher {
    /**
     * Encrypts a value.
     *
     * @param place the value's storage key, which the cipher may use as authenticated data
     */
    byte[] encrypt(byte[] value, byte[] place) throws GeneralSecurityException;

    /**
     * Decrypts a value.
     *
     * @param from the offset of the ciphertext in {@code stored}
     * @throws GeneralSecurityException if the key is wrong or the value is corrupt
     */
    byte[] decrypt(byte[] stored, int from, byte[] place) throws GeneralSecurityException;

    /** Whether a decryptable value is stale, that is, would be encrypted with a different key now. */
    default boolean isOutdated(byte[] stored, int from) throws GeneralSecurityException {
        return false;
    }
}
