package io.myriad.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/** A private key and its certificate. */
public record Credential(PrivateKey privateKey, X509Certificate certificate) {

    /** The certificate as PEM. */
    public String certificatePem() {
        return Pem.encode(certificate);
    }

    /** The private key as PEM (PKCS #8). */
    public String privateKeyPem() {
        return Pem.encode(privateKey);
    }

    /** Writes certificate and key as PEM files, replacing each atomically. Only the owner can read the key. */
    public void write(Path certificateFile, Path keyFile) throws IOException {
        Pem.writeSecret(keyFile, privateKeyPem());
        Pem.writePublic(certificateFile, certificatePem());
    }

    /**
     * Reads the files written by {@link #write}.
     *
     * @throws IOException if a file is unreadable or invalid; the message names it
     */
    public static Credential read(Path certificateFile, Path keyFile) throws IOException {
        return new Credential(Pem.readPrivateKey(keyFile), Pem.readCertificate(certificateFile));
    }

    /** Shows only the subject, so that the key is never logged. */
    @Override
    public String toString() {
        return "Credential[" + certificate.getSubjectX500Principal() + "]";
    }
}
