package io.myriad.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A private key with its certificate and any intermediate CA certificates.
 *
 * @param privateKey the key
 * @param chain the certificates, leaf first; not empty
 */
public record CredentialChain(PrivateKey privateKey, List<X509Certificate> chain) {
    public CredentialChain {
        chain = List.copyOf(chain);
        if (chain.isEmpty()) {
            throw new IllegalArgumentException("certificate chain is empty");
        }
    }

    /** Returns a chain without intermediate certificates. */
    public static CredentialChain of(Credential credential) {
        return new CredentialChain(credential.privateKey(), List.of(credential.certificate()));
    }

    /**
     * Reads user-supplied PEM files in any common format.
     *
     * @throws IOException if a file is unreadable or invalid, or the key does not match the certificate. The message
     *         names the file but never quotes its content
     */
    public static CredentialChain read(Path certificateFile, Path keyFile) throws IOException {
        PrivateKey key = PemKeys.readPrivateKey(keyFile);
        List<X509Certificate> chain = PemKeys.readCertificates(certificateFile);
        CredentialChain read = new CredentialChain(key, chain);
        if (!read.keyMatches()) {
            throw new IOException(
                    "the private key in " + keyFile + " does not match the certificate in " + certificateFile);
        }
        return read;
    }

    /** Whether the private key is that of the first certificate. */
    public boolean keyMatches() {
        return KeyPairs.belongTogether(privateKey, chain.getFirst().getPublicKey());
    }

    /** Shows only the subject, so that the key is never logged. */
    @Override
    public String toString() {
        return "CredentialChain[" + chain.getFirst().getSubjectX500Principal() + "]";
    }
}
