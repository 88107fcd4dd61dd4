package io.myriad.apiserver.encryption;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;

import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/** NaCl's {@code secretbox} (XSalsa20 and Poly1305): a 24-byte nonce, a 16-byte tag, the ciphertext. */
final class Secretbox implements ValueCipher {
    private static final int NONCE_BYTES = 24;
    private static final int TAG_BYTES = 16;
    private static final int TAG_KEY_BYTES = 32;

    private final byte[] key;
    private final SecureRandom random;

    Secretbox(byte[] key, SecureRandom random) {
        this.key = key.clone();
        this.random = random;
    }

    /** Fills {@code tagKey} with the start of the key stream, for Poly1305; the rest of the stream encrypts. */
    private XSalsa20Engine stream(byte[] nonce, byte[] tagKey) {
        XSalsa20Engine stream = new XSalsa20Engine();
        stream.init(true, new ParametersWithIV(new KeyParameter(key), nonce));
        stream.processBytes(new byte[TAG_KEY_BYTES], 0, TAG_KEY_BYTES, tagKey, 0);
        return stream;
    }

    private static byte[] tag(byte[] tagKey, byte[] bytes, int from) {
        Poly1305 poly = new Poly1305();
        poly.init(new KeyParameter(tagKey));
        poly.update(bytes, from, bytes.length - from);
        byte[] tag = new byte[TAG_BYTES];
        poly.doFinal(tag, 0);
        return tag;
    }

    @Override
    public byte[] encrypt(byte[] value, byte[] place) {
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] tagKey = new byte[TAG_KEY_BYTES];
        byte[] result = new byte[NONCE_BYTES + TAG_BYTES + value.length];
        System.arraycopy(nonce, 0, result, 0, NONCE_BYTES);
        stream(nonce, tagKey).processBytes(value, 0, value.length, result, NONCE_BYTES + TAG_BYTES);
        System.arraycopy(tag(tagKey, result, NONCE_BYTES + TAG_BYTES), 0, result, NONCE_BYTES, TAG_BYTES);
        return result;
    }

    @Override
    public byte[] decrypt(byte[] stored, int from, byte[] place) throws GeneralSecurityException {
        int begin = from + NONCE_BYTES + TAG_BYTES;
        if (stored.length < begin) {
            throw new GeneralSecurityException("the stored data was shorter than the required size");
        }
        byte[] nonce = new byte[NONCE_BYTES];
        System.arraycopy(stored, from, nonce, 0, NONCE_BYTES);
        byte[] tagKey = new byte[TAG_KEY_BYTES];
        XSalsa20Engine stream = stream(nonce, tagKey);
        byte[] found = new byte[TAG_BYTES];
        System.arraycopy(stored, from + NONCE_BYTES, found, 0, TAG_BYTES);
        if (!MessageDigest.isEqual(found, tag(tagKey, stored, begin))) {
            throw new GeneralSecurityException("authentication tag mismatch");
        }
        byte[] value = new byte[stored.length - begin];
        stream.processBytes(stored, begin, value.length, value, 0);
        return value;
    }
}
