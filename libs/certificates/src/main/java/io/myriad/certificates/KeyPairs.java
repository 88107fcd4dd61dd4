package io.myriad.certificates;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.RSAKey;
import java.security.spec.ECGenParameterSpec;

/** Key pairs on the curve P-256, for certificates and for the tokens of service accounts (which are then signed with ES256). */
public final class KeyPairs {
    private KeyPairs() {}

    /** A new key pair from the platform's strong randomness. */
    public static KeyPair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("P-256 keys are not available", e);
        }
    }

    /** A new RSA key of 2048 bits, for those who can read nothing else; it takes a hundred times longer. */
    public static KeyPair generateRsa() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether what the private key signs is verified by the public one. */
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
        } catch (GeneralSecurityException otherCurve) {
            return false;
        }
    }
}
