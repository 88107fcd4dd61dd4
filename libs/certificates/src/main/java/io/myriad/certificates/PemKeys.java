package io.myriad.certificates;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.openssl.PEMException;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.jspecify.annotations.Nullable;

import io.myriad.files.TextFile;

/**
 * Reads PEM files of users in any common format: PKCS #1, PKCS #8, SEC 1, SubjectPublicKeyInfo and certificates, with
 * RSA or EC keys. {@link Pem} reads the files that Myriad writes. The JDK parses what it can; BouncyCastle, which
 * takes a quarter of a second to load, is used for the rest.
 */
public final class PemKeys {
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

    private PemKeys() {}

    /**
     * Reads the first private key of a file.
     *
     * @throws IOException if there is none; the message names the file but never quotes its content
     */
    public static PrivateKey readPrivateKey(Path file) throws IOException {
        String text = TextFile.readAscii(file);
        try {
            return parsePrivateKey(text);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " " + e.getMessage(), e.getCause());
        }
    }

    /**
     * Parses the first private key in PEM text.
     *
     * @throws GeneralSecurityException if there is none; the message never quotes the text
     */
    public static PrivateKey parsePrivateKey(String text) throws GeneralSecurityException {
        PrivateKey usual = privateKey(text);
        if (usual != null) {
            return usual;
        }
        try {
            for (Object entry : entries(text)) {
                if (entry instanceof PEMKeyPair pair) {
                    return new JcaPEMKeyConverter().getPrivateKey(pair.getPrivateKeyInfo());
                }
                if (entry instanceof PrivateKeyInfo info) {
                    return new JcaPEMKeyConverter().getPrivateKey(info);
                }
            }
        } catch (PEMException e) {
            throw new GeneralSecurityException("contains an unsupported key", e);
        }
        throw new GeneralSecurityException("contains no private key");
    }

    /**
     * Reads all public keys of a file, including those of its private keys and certificates.
     *
     * @throws IOException if there is none; the message names the file
     */
    public static List<PublicKey> readPublicKeys(Path file) throws IOException {
        List<PublicKey> usual = publicKeys(TextFile.readAscii(file));
        if (!usual.isEmpty()) {
            return usual;
        }
        JcaPEMKeyConverter converter = new JcaPEMKeyConverter();
        List<PublicKey> keys = new ArrayList<>();
        for (Object entry : entriesOf(file)) {
            switch (entry) {
                case PEMKeyPair pair -> keys.add(converter.getKeyPair(pair).getPublic());
                case SubjectPublicKeyInfo info -> keys.add(converter.getPublicKey(info));
                case PrivateKeyInfo info -> keys.add(converter.getPublicKey(publicPart(info)));
                case X509CertificateHolder certificate ->
                    keys.add(converter.getPublicKey(certificate.getSubjectPublicKeyInfo()));
                default -> {}
            }
        }
        if (keys.isEmpty()) {
            throw new IOException(file + " contains no public key");
        }
        return keys;
    }

    private static SubjectPublicKeyInfo publicPart(PrivateKeyInfo info) throws IOException {
        AsymmetricKeyParameter key = switch (PrivateKeyFactory.createKey(info)) {
            case RSAPrivateCrtKeyParameters rsa ->
                new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
            case ECPrivateKeyParameters ec -> new ECPublicKeyParameters(
                    new FixedPointCombMultiplier().multiply(ec.getParameters().getG(), ec.getD()), ec.getParameters());
            default ->
                throw new IOException("unsupported key algorithm " + info.getPrivateKeyAlgorithm().getAlgorithm());
        };
        return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(key);
    }

    /**
     * Every certificate of a file.
     *
     * @throws IOException if there is none; the message names the file
     */
    public static List<X509Certificate> readCertificates(Path file) throws IOException {
        String text = TextFile.readAscii(file);
        try {
            return parseCertificates(text);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " " + e.getMessage(), e.getCause());
        }
    }

    /**
     * Parses all certificates in PEM text.
     *
     * @throws GeneralSecurityException if there is none
     */
    public static List<X509Certificate> parseCertificates(String text) throws GeneralSecurityException {
        return certificates(text, false);
    }

    /** Like {@link #parseCertificates}, but skips invalid certificates unless there are no others. */
    static List<X509Certificate> parseValidCertificates(String text) throws GeneralSecurityException {
        return certificates(text, true);
    }

    private static List<X509Certificate> certificates(String text, boolean skipsInvalid)
            throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        Exception invalid = null;
        for (Matcher block = BLOCK.matcher(text); block.find();) {
            try {
                // As in Go, OpenSSL's TRUSTED CERTIFICATE does not count: its restrictions would be lost.
                if (block.group(1).equals("CERTIFICATE")) {
                    certificates.add(Pem.parseCertificate(decoded(block)));
                }
            } catch (CertificateException | IllegalArgumentException e) {
                invalid = e;
            }
        }
        if (invalid != null && (!skipsInvalid || certificates.isEmpty())) {
            throw new GeneralSecurityException("contains an invalid certificate", invalid);
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("contains no certificate");
        }
        return certificates;
    }

    /** Returns the first private key in PEM text if the JDK can parse it; otherwise null. */
    private static @Nullable PrivateKey privateKey(String text) {
        for (Matcher block = BLOCK.matcher(text); block.find();) {
            if (block.group(1).endsWith("PRIVATE KEY")) {
                try {
                    return block.group(1).equals("PRIVATE KEY") ? Pem.parsePrivateKey(decoded(block)) : null;
                } catch (IllegalArgumentException e) {
                    return null;
                }
            }
        }
        return null;
    }

    /** Returns the keys in PEM text that contains only public keys that the JDK can parse; otherwise an empty list. */
    private static List<PublicKey> publicKeys(String text) {
        List<PublicKey> keys = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(text); block.find();) {
            try {
                PublicKey key = block.group(1).equals("PUBLIC KEY") ? Pem.parsePublicKey(decoded(block)) : null;
                if (key == null) {
                    return List.of();
                }
                keys.add(key);
            } catch (IllegalArgumentException e) {
                return List.of();
            }
        }
        return keys;
    }

    private static byte[] decoded(Matcher block) {
        return Base64.getMimeDecoder().decode(block.group(2));
    }

    private static List<Object> entriesOf(Path file) throws IOException {
        String text = TextFile.readAscii(file);
        try {
            return entries(text);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " " + e.getMessage(), e.getCause());
        }
    }

    private static List<Object> entries(String text) throws GeneralSecurityException {
        List<Object> entries = new ArrayList<>();
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            for (Object entry = parser.readObject(); entry != null; entry = parser.readObject()) {
                entries.add(entry);
            }
        } catch (IOException | RuntimeException e) {
            throw new GeneralSecurityException("contains an invalid key", e);
        }
        return entries;
    }
}
