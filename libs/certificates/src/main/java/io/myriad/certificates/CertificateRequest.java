package io.myriad.certificates;

import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;

/** A PKCS #10 certificate signing request. */
public final class CertificateRequest {
    private static final Set<ASN1ObjectIdentifier> INSECURE = Set.of(PKCSObjectIdentifiers.md2WithRSAEncryption,
            PKCSObjectIdentifiers.md5WithRSAEncryption);

    private final PKCS10CertificationRequest request;
    private final List<GeneralName> alternativeNames;

    private CertificateRequest(PKCS10CertificationRequest request) {
        this.request = request;
        Extensions extensions = request.getRequestedExtensions();
        GeneralNames names = extensions == null
                ? null
                : GeneralNames.fromExtensions(extensions, Extension.subjectAlternativeName);
        this.alternativeNames = names == null ? List.of() : List.of(names.getNames());
    }

    /**
     * Parses a PEM-encoded request.
     *
     * @throws GeneralSecurityException if it is not a valid request
     */
    public static CertificateRequest parse(String pem) throws GeneralSecurityException {
        try (PEMParser parser = new PEMParser(new StringReader(pem))) {
            if (parser.readObject() instanceof PKCS10CertificationRequest request) {
                return new CertificateRequest(request);
            }
        } catch (IOException | RuntimeException e) {
            throw new GeneralSecurityException("malformed certificate request: " + e.getMessage(), e);
        }
        throw new GeneralSecurityException("PEM block type must be CERTIFICATE REQUEST");
    }

    /**
     * Parses a DER-encoded request.
     *
     * @throws GeneralSecurityException if it is not a valid request
     */
    public static CertificateRequest parse(byte[] der) throws GeneralSecurityException {
        try {
            return new CertificateRequest(new PKCS10CertificationRequest(der));
        } catch (IOException | RuntimeException e) {
            throw new GeneralSecurityException("malformed certificate request: " + e.getMessage(), e);
        }
    }

    /** Whether another request has the same content. */
    public boolean isSame(CertificateRequest other) {
        return request.equals(other.request);
    }

    /** The key that the certificate is requested for. */
    public SubjectPublicKeyInfo publicKey() {
        return request.getSubjectPublicKeyInfo();
    }

    /** Returns the subject's common name: the last one if there are several, or empty if there is none. */
    public String commonName() {
        List<String> names = subject(BCStyle.CN);
        return names.isEmpty() ? "" : names.getLast();
    }

    /** The subject's organizations. */
    public List<String> organizations() {
        return subject(BCStyle.O);
    }

    /** Returns the values of the subject's attributes of one type. */
    List<String> subject(ASN1ObjectIdentifier type) {
        List<String> values = new ArrayList<>();
        for (RDN part : request.getSubject().getRDNs()) {
            for (AttributeTypeAndValue attribute : part.getTypesAndValues()) {
                if (attribute.getType().equals(type) && attribute.getValue() instanceof ASN1String text) {
                    values.add(text.getString());
                }
            }
        }
        return values;
    }

    public boolean hasDnsNames() {
        return !alternativeNames(GeneralName.dNSName).isEmpty();
    }

    public boolean hasAddresses() {
        return !alternativeNames(GeneralName.iPAddress).isEmpty();
    }

    public boolean hasEmailAddresses() {
        return !alternativeNames(GeneralName.rfc822Name).isEmpty();
    }

    public boolean hasUris() {
        return !alternativeNames(GeneralName.uniformResourceIdentifier).isEmpty();
    }

    /** Returns the subject alternative names of one type, given as a {@link GeneralName} tag. */
    List<GeneralName> alternativeNames(int kind) {
        return alternativeNames.stream().filter(name -> name.getTagNo() == kind).toList();
    }

    /** @throws GeneralSecurityException unless the request's signature matches its public key */
    public void verify() throws GeneralSecurityException {
        if (INSECURE.contains(request.getSignatureAlgorithm().getAlgorithm())) {
            throw new GeneralSecurityException("the certificate request is signed with an insecure algorithm");
        }
        try {
            if (request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(publicKey()))) {
                return;
            }
        } catch (OperatorCreationException | PKCSException | RuntimeException e) {
            throw new GeneralSecurityException("unable to verify certificate request signature", e);
        }
        throw new GeneralSecurityException("the signature of the certificate request is invalid");
    }
}
