package io.myriad.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate authority that signs certificates for TLS servers and clients. Generated keys are ECDSA P-256 and
 * signatures use SHA-256, which all Kubernetes clients accept and which takes about a millisecond.
 *
 * <p>The CA certificate is valid for ten years, and issued certificates for one year, but never longer than the CA.
 * Both are backdated by a day, so that they are accepted by peers whose clock is behind, and after a clock that was
 * ahead has been corrected.
 *
 * <p>BouncyCastle encodes the certificates; the JDK's provider generates keys and signatures. Thread-safe.
 */
public final class CertificateAuthority {
    /** Validity period of a CA certificate. */
    static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
    /** Validity period of an issued certificate. */
    static final Duration LEAF_VALIDITY = Duration.ofDays(365);
    private static final Duration CLOCK_SKEW = Duration.ofDays(1);
    /** RFC 5280 allows 20 octets; 16 random ones make collisions negligible. */
    private static final int SERIAL_NUMBER_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Credential credential;
    private final InstantSource clock;
    private final Supplier<KeyPair> subjectKeys;

    private CertificateAuthority(Credential credential, InstantSource clock, Supplier<KeyPair> subjectKeys) {
        this.subjectKeys = subjectKeys;
        this.credential = credential;
        this.clock = clock;
    }

    /**
     * Creates a self-signed CA.
     *
     * @param commonName the subject's common name, such as {@code myriad-ca}
     * @param clock provides the start of validity periods
     */
    public static CertificateAuthority create(String commonName, InstantSource clock) {
        return create(KeyPairs.generate(), commonName, clock);
    }

    /** Creates a self-signed CA for an existing key. */
    public static CertificateAuthority create(KeyPair keys, String commonName, InstantSource clock) {
        X500Name name = name(commonName, List.of());
        Instant now = clock.instant();
        X509v3CertificateBuilder builder = builder(name, name, now.minus(CLOCK_SKEW), now.plus(AUTHORITY_VALIDITY),
                keys.getPublic());
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            builder.addExtension(Extension.keyUsage, true,
                    new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment | KeyUsage.keyCertSign));
            builder.addExtension(Extension.subjectKeyIdentifier, false, keyIdentifier(keys.getPublic()));
            // Go's TLS stack verifies hostnames only against subject alternative names, never against the common name.
            builder.addExtension(Extension.subjectAlternativeName, false,
                    new GeneralNames(new GeneralName(GeneralName.dNSName, commonName)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new CertificateAuthority(sign(builder, keys, keys), clock, KeyPairs::generate);
    }

    /**
     * Creates a self-signed certificate for both server and client authentication. Peers must trust it directly.
     *
     * @param hosts the DNS names and IP address literals of the server
     */
    public static Credential selfSigned(String commonName, List<String> hosts, Duration validity, InstantSource clock) {
        return selfSigned(KeyPairs.generate(), commonName, hosts, validity, clock);
    }

    /** Creates a self-signed certificate for an existing key. */
    public static Credential selfSigned(KeyPair keys, String commonName, List<String> hosts, Duration validity,
            InstantSource clock) {
        X500Name name = name(commonName, List.of());
        Instant now = clock.instant();
        X509v3CertificateBuilder builder = builder(name, name, now.minus(CLOCK_SKEW), now.plus(validity),
                keys.getPublic());
        try {
            // Go's TLS stack accepts a self-signed certificate as a trust root only if it is marked as a CA.
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            addUse(builder, hosts, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sign(builder, keys, keys);
    }

    /**
     * Returns the CA for an existing key and certificate.
     *
     * @throws IllegalArgumentException if the certificate is not a CA certificate
     */
    public static CertificateAuthority of(Credential credential, InstantSource clock) {
        if (credential.certificate().getBasicConstraints() < 0) {
            throw new IllegalArgumentException(
                    credential.certificate().getSubjectX500Principal() + " is not a certificate authority");
        }
        return new CertificateAuthority(credential, clock, KeyPairs::generate);
    }

    /** Returns this CA as one that issues its certificates for a given key, instead of generating one for each. */
    public CertificateAuthority certifying(KeyPair keys) {
        return new CertificateAuthority(credential, clock, () -> keys);
    }

    /** The authority's own key and certificate. */
    public Credential credential() {
        return credential;
    }

    /**
     * Issues a TLS server certificate.
     *
     * @param commonName the subject's common name, which clients ignore
     * @param hosts the DNS names and IP address literals of the server
     */
    public Credential issueServer(String commonName, List<String> hosts) {
        return issue(subjectKeys.get(), name(commonName, List.of()), LEAF_VALIDITY, hosts,
                KeyPurposeId.id_kp_serverAuth);
    }

    /**
     * Issues a certificate for both server and client authentication, such as for the peers of a store.
     *
     * @param commonName the subject's common name
     * @param hosts the DNS names and IP address literals of the peer
     */
    public Credential issuePeer(String commonName, List<String> hosts) {
        return issue(subjectKeys.get(), name(commonName, List.of()), LEAF_VALIDITY, hosts,
                KeyPurposeId.id_kp_serverAuth,
                KeyPurposeId.id_kp_clientAuth);
    }

    /**
     * Issues a TLS client certificate.
     *
     * @param commonName the user name for the API server
     * @param organizations the user's groups
     */
    public Credential issueClient(String commonName, List<String> organizations) {
        return issue(subjectKeys.get(), name(commonName, organizations), LEAF_VALIDITY, List.of(),
                KeyPurposeId.id_kp_clientAuth);
    }

    /**
     * Issues a client certificate for a user's kubeconfig. The key should be RSA, because some clients assume by
     * default that keys in a kubeconfig are.
     *
     * @param keys the user's key pair
     * @param commonName the user name for the API server
     * @param organizations the user's groups
     */
    public Credential issueUser(KeyPair keys, String commonName, List<String> organizations) {
        return issueUser(keys, commonName, organizations, LEAF_VALIDITY);
    }

    /** Issues such a certificate with another validity period, which ends with that of the CA at the latest. */
    public Credential issueUser(KeyPair keys, String commonName, List<String> organizations, Duration validity) {
        return issue(keys, name(commonName, organizations), validity, List.of(), KeyPurposeId.id_kp_clientAuth);
    }

    private Credential issue(KeyPair keys, X500Name subject, Duration validity, List<String> hosts,
            KeyPurposeId... purposes) {
        Instant now = clock.instant();
        Instant authorityEnd = credential.certificate().getNotAfter().toInstant();
        Instant end = now.plus(validity).isBefore(authorityEnd) ? now.plus(validity) : authorityEnd;
        X500Name issuer = X500Name.getInstance(credential.certificate().getSubjectX500Principal().getEncoded());
        X509v3CertificateBuilder builder = builder(issuer, subject, now.minus(CLOCK_SKEW), end, keys.getPublic());
        try {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            addUse(builder, hosts, purposes);
            builder.addExtension(Extension.authorityKeyIdentifier, false,
                    new AuthorityKeyIdentifier(ownKeyIdentifier().getKeyIdentifier()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sign(builder, keys, new KeyPair(credential.certificate().getPublicKey(), credential.privateKey()));
    }

    /** OpenSSL finds an issuer by this identifier, which other programs compute in other ways. */
    private SubjectKeyIdentifier ownKeyIdentifier() {
        byte[] stated = credential.certificate().getExtensionValue(Extension.subjectKeyIdentifier.getId());
        return stated == null
                ? keyIdentifier(credential.certificate().getPublicKey())
                : SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(stated).getOctets());
    }

    private static void addUse(X509v3CertificateBuilder builder, List<String> hosts, KeyPurposeId... purposes)
            throws IOException {
        builder.addExtension(Extension.keyUsage, true,
                new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
        if (!hosts.isEmpty()) {
            GeneralName[] names = hosts.stream().map(CertificateAuthority::alternativeName)
                    .toArray(GeneralName[]::new);
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        }
    }

    private static X509v3CertificateBuilder builder(X500Name issuer, X500Name subject, Instant start, Instant end,
            PublicKey key) {
        return new X509v3CertificateBuilder(issuer, new BigInteger(SERIAL_NUMBER_BITS, RANDOM), Date.from(start),
                Date.from(end), subject,
                SubjectPublicKeyInfo.getInstance(key.getEncoded()));
    }

    private static Credential sign(X509v3CertificateBuilder builder, KeyPair subject, KeyPair issuer) {
        try {
            String algorithm = issuer.getPrivate() instanceof RSAPrivateKey ? "SHA256withRSA" : "SHA256withECDSA";
            byte[] encoded = builder.build(new JcaContentSignerBuilder(algorithm).build(issuer.getPrivate()))
                    .getEncoded();
            return new Credential(subject.getPrivate(), Pem.parseCertificate(encoded));
        } catch (OperatorCreationException | CertificateException e) {
            throw new IllegalStateException("cannot sign a certificate", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static X500Name name(String commonName, List<String> organizations) {
        X500NameBuilder name = new X500NameBuilder(BCStyle.INSTANCE);
        // The overloads for strings would interpret a leading '#' or backslash.
        organizations.forEach(organization -> name.addRDN(BCStyle.O, new DERUTF8String(organization)));
        return name.addRDN(BCStyle.CN, new DERUTF8String(commonName)).build();
    }

    /** Whether the key of a CA has signed a certificate. */
    public static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Whether a certificate's subject alternative names include all these DNS names and IP address literals. */
    public static boolean names(X509Certificate certificate, List<String> hosts) {
        return hosts.stream().allMatch(host -> AlternativeNames.cover(certificate, host));
    }

    private static GeneralName alternativeName(String host) {
        return literal(host).map(address -> new GeneralName(GeneralName.iPAddress, address))
                .orElseGet(() -> new GeneralName(GeneralName.dNSName, host));
    }

    /** Normalizes an IP address literal to Java's format; empty for a DNS name. */
    private static Optional<String> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host).getHostAddress());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Computes the subject key identifier: SHA-1 of the public key (RFC 5280, 4.2.1.2, method 1). The hash is not
     * security-relevant.
     */
    private static SubjectKeyIdentifier keyIdentifier(PublicKey key) {
        try {
            byte[] bits = SubjectPublicKeyInfo.getInstance(key.getEncoded()).getPublicKeyData().getBytes();
            return new SubjectKeyIdentifier(MessageDigest.getInstance("SHA-1").digest(bits));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
