package io.myriad.certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

import org.jspecify.annotations.Nullable;

import io.myriad.files.TextFile;

/**
 * Writes and reads certificates and keys in PEM files (RFC 7468). Secrets have mode 600, other files 644, and files
 * are replaced atomically.
 */
public final class Pem {
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final String PUBLIC_KEY = "PUBLIC KEY";
    private static final int LINE_LENGTH = 64;

    private Pem() {}

    /** A certificate as PEM. */
    public static String encode(X509Certificate certificate) {
        try {
            return encode(CERTIFICATE, certificate.getEncoded());
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** A private key as PEM (PKCS #8). */
    public static String encode(PrivateKey key) {
        return encode(PRIVATE_KEY, key.getEncoded());
    }

    /** A public key as PEM (SubjectPublicKeyInfo). */
    public static String encode(PublicKey key) {
        return encode(PUBLIC_KEY, key.getEncoded());
    }

    private static String encode(String label, byte[] content) {
        String body = Base64.getMimeEncoder(LINE_LENGTH, new byte[]{'\n'}).encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** Writes a file that only its owner can read. */
    public static void writeSecret(Path file, String text) throws IOException {
        TextFile.replace(file, text);
    }

    /** Writes a world-readable file. */
    public static void writePublic(Path file, String text) throws IOException {
        TextFile.replace(file, text, "rw-r--r--");
    }

    /**
     * The first certificate of a PEM file.
     *
     * @throws IOException
     *             if there is none; the message names the file
     */
    public static X509Certificate readCertificate(Path file) throws IOException {
        try {
            return parseCertificate(read(file, CERTIFICATE));
        } catch (CertificateException e) {
            throw new IOException(file + " is not a certificate: " + e.getMessage(), e);
        }
    }

    /**
     * Reads the P-256 or RSA key of a PEM file (PKCS #8).
     *
     * @throws IOException if there is none; the message names the file but never quotes its content
     */
    public static PrivateKey readPrivateKey(Path file) throws IOException {
        PrivateKey key = parsePrivateKey(read(file, PRIVATE_KEY));
        if (key == null) {
            throw new IOException(file + " contains an unsupported private key");
        }
        return key;
    }

    /** Parses a PKCS #8 key; returns null if the JDK does not support its algorithm. */
    static @Nullable PrivateKey parsePrivateKey(byte[] encoded) {
        return first(new PKCS8EncodedKeySpec(encoded), KeyFactory::generatePrivate);
    }

    /** Parses a SubjectPublicKeyInfo; returns null if the JDK does not support its algorithm. */
    static @Nullable PublicKey parsePublicKey(byte[] encoded) {
        return first(new X509EncodedKeySpec(encoded), KeyFactory::generatePublic);
    }

    private interface Generator<K> {
        K generate(KeyFactory factory, KeySpec encoded) throws GeneralSecurityException;
    }

    private static <K> @Nullable K first(KeySpec encoded, Generator<K> generator) {
        for (String algorithm : new String[]{"EC", "RSA", "Ed25519"}) {
            try {
                return generator.generate(KeyFactory.getInstance(algorithm), encoded);
            } catch (GeneralSecurityException e) {
                // Try the next algorithm.
            }
        }
        return null;
    }

    static X509Certificate parseCertificate(byte[] encoded) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static byte[] read(Path file, String label) throws IOException {
        String text = TextFile.readAscii(file);
        String begin = "-----BEGIN " + label + "-----";
        int start = text.indexOf(begin);
        int end = start < 0 ? -1 : text.indexOf("-----END " + label + "-----", start);
        if (end < 0) {
            throw new IOException(file + " contains no " + label);
        }
        try {
            return Base64.getMimeDecoder().decode(text.substring(start + begin.length(), end));
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " contains an invalid " + label, e);
        }
    }
}
