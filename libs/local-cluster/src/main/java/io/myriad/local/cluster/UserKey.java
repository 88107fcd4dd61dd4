package io.myriad.local.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.RSAPublicKeySpec;

import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;

/**
 * The user's private key for all their clusters, as one SSH key serves many hosts. Generating an RSA key takes up to
 * two seconds, which should not delay every cluster creation. Each cluster issues its own certificate for it.
 *
 * @param file the key file, readable only by the user
 */
public record UserKey(Path file) {
    /**
     * Returns the key pair, generating it if the file does not exist.
     *
     * @throws IOException if the file cannot be read or written, or holds no RSA key
     */
    public KeyPair keys() throws IOException {
        if (Files.exists(file)) {
            return withPublicKey(Pem.readPrivateKey(file));
        }
        KeyPair made = KeyPairs.generateRsa();
        Pem.writeSecret(file, Pem.encode(made.getPrivate()));
        return made;
    }

    private KeyPair withPublicKey(PrivateKey key) throws IOException {
        if (!(key instanceof RSAPrivateCrtKey rsa)) {
            throw new IOException(file + " contains no RSA key; remove the file to generate a new one");
        }
        try {
            return new KeyPair(KeyFactory.getInstance("RSA").generatePublic(
                    new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent())), rsa);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains an invalid key; remove the file to generate a new one", e);
        }
    }
}
