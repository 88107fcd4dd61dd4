package io.myriad.certificates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAKey;
import java.security.spec.ECGenParameterSpec;

/**
 * Generates key pairs for certificates and service account tokens. The default is P-256, so tokens are signed with
 * ES256.
 */
public final class KeyPairs {
    private KeyPairs() {}

    /** Generates a P-256 key pair. */
    public static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("P-256 keys are not available", e);
        }
    }

    /**
     * Returns the key pair of a private key file, or a new one if there is no such file.
     *
     * @throws IOException if the file is unreadable or invalid, so that it is not overwritten
     */
    public static KeyPair readOrGenerate(Path file) throws IOException {
        return Files.notExists(file)
                ? generate()
                : new KeyPair(PemKeys.readPublicKeys(file).getFirst(), PemKeys.readPrivateKey(file));
    }

    /**
     * Generates a 2048-bit RSA key pair, for clients that support nothing else. It is a hundred times slower than
     * P-256.
     */
    public static KeyPair generateRsa() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether a private key and a public key form a pair. */
    static boolean belongTogether(PrivateKey own, PublicKey published) {
        if (own instanceof RSAKey rsa && published instanceof RSAKey other) {
            return rsa.getModulus().equals(other.getModulus());
        }
        if (!own.getAlgorithm().equals(published.getAlgorithm())) {
            return false;
        }
        try {
            Signature signature = Signature.getInstance(own.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "EdDSA");
            signature.initSign(own);
            byte[] signed = signature.sign();
            signature.initVerify(published);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
