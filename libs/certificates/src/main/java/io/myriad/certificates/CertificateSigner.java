package io.myriad.certificates;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Signs certificate requests with a CA key of any common type. As with kube-controller-manager, certificates get the
 * requested subject and alternative names, but no other requested extensions.
 */
public final class CertificateSigner {
    /** The subject attributes that are copied from the request, in this order. */
    private static final List<ASN1ObjectIdentifier> SUBJECT = List.of(BCStyle.C, BCStyle.ST, BCStyle.L, BCStyle.STREET,
            BCStyle.POSTAL_CODE, BCStyle.O, BCStyle.OU, BCStyle.CN, BCStyle.SERIALNUMBER);
    private static final int SERIAL_NUMBER_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final CredentialChain authority;

    private CertificateSigner(CredentialChain authority) {
        this.authority = authority;
    }

    /**
     * Reads the CA certificate and key from PEM files.
     *
     * @throws IOException if they are invalid; the message names the file
     */
    public static CertificateSigner read(Path certificateFile, Path keyFile) throws IOException {
        CredentialChain authority = CredentialChain.read(certificateFile, keyFile);
        if (authority.chain().size() != 1) {
            throw new IOException(
                    certificateFile + " has " + authority.chain().size() + " certificates, 1 is expected");
        }
        return new CertificateSigner(authority);
    }

    /** Returns the expiry time of the CA certificate. */
    public Instant expires() {
        return authority.chain().getFirst().getNotAfter().toInstant();
    }

    /**
     * Signs a certificate for the subject of the request.
     *
     * @param usages the key usages as named in the Kubernetes API, such as {@code client auth}
     * @throws GeneralSecurityException if the request's signature is invalid, or a usage is unknown
     */
    public X509Certificate sign(CertificateRequest request, Collection<String> usages, Instant start, Instant end)
            throws GeneralSecurityException {
        KeyUsages uses = KeyUsages.named(usages);
        request.verify();
        GeneralName[] names = Stream.of(GeneralName.dNSName, GeneralName.rfc822Name, GeneralName.iPAddress,
                GeneralName.uniformResourceIdentifier).flatMap(kind -> request.alternativeNames(kind).stream())
                .toArray(GeneralName[]::new);
        return sign(subject(request), request.publicKey(), names, uses, start, end);
    }

    /**
     * Signs a client certificate for a user of the API server.
     *
     * @throws GeneralSecurityException if the CA's key cannot sign
     */
    public X509Certificate signClient(PublicKey key, String user, String group, Instant start, Instant end)
            throws GeneralSecurityException {
        return sign(new X500Name(new RDN[]{new RDN(BCStyle.O, text(group)), new RDN(BCStyle.CN, text(user))}),
                SubjectPublicKeyInfo.getInstance(key.getEncoded()), new GeneralName[0],
                KeyUsages.named(List.of("digital signature", "client auth")), start, end);
    }

    private X509Certificate sign(X500Name subject, SubjectPublicKeyInfo key, GeneralName[] names, KeyUsages uses,
            Instant start, Instant end) throws GeneralSecurityException {
        X509Certificate issuer = authority.chain().getFirst();
        try {
            X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                    X500Name.getInstance(issuer.getSubjectX500Principal().getEncoded()),
                    new BigInteger(SERIAL_NUMBER_BITS, RANDOM), Date.from(start), Date.from(end), subject, key);
            uses.addTo(builder);
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            byte[] keyIdentifier = issuer.getExtensionValue(Extension.subjectKeyIdentifier.getId());
            if (keyIdentifier != null) {
                builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(
                        SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(keyIdentifier).getOctets())
                                .getKeyIdentifier()));
            }
            if (names.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, subject.size() == 0, new GeneralNames(names));
            }
            return Pem.parseCertificate(builder.build(new JcaContentSignerBuilder(algorithm(issuer.getPublicKey()))
                    .build(authority.privateKey())).getEncoded());
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException("failed to sign certificate: " + e.getMessage(), e);
        }
    }

    /** Builds the subject. As in Go's crypto/x509, all values of one attribute type form a single multi-valued RDN. */
    private static X500Name subject(CertificateRequest request) {
        List<RDN> parts = new ArrayList<>();
        for (ASN1ObjectIdentifier type : SUBJECT) {
            List<String> values = request.subject(type);
            if (type.equals(BCStyle.CN) || type.equals(BCStyle.SERIALNUMBER)) {
                values = values.isEmpty() || values.getLast().isEmpty() ? List.of() : List.of(values.getLast());
            }
            if (!values.isEmpty()) {
                parts.add(new RDN(values.stream().map(value -> new AttributeTypeAndValue(type, text(value)))
                        .toArray(AttributeTypeAndValue[]::new)));
            }
        }
        return new X500Name(parts.toArray(RDN[]::new));
    }

    private static ASN1Encodable text(String value) {
        return DERPrintableString.isPrintableString(value) ? new DERPrintableString(value) : new DERUTF8String(value);
    }

    private static String algorithm(PublicKey key) {
        if (key instanceof ECKey curve) {
            int bits = curve.getParams().getOrder().bitLength();
            return bits <= 256 ? "SHA256withECDSA" : bits <= 384 ? "SHA384withECDSA" : "SHA512withECDSA";
        }
        return key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "Ed25519";
    }
}
