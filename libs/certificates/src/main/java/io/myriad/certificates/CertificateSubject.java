package io.myriad.certificates;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.ASN1UniversalString;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;

/**
 * The user identity in a certificate's subject. Attributes in multi-valued RDNs ({@code CN=x+O=y}) are included.
 *
 * @param commonName the user name; the last one if there are several; may be empty
 * @param organizations the groups, in the subject's order
 * @param uid the user's UID, or empty
 */
public record CertificateSubject(String commonName, List<String> organizations, String uid) {
    private static final ASN1ObjectIdentifier UID = new ASN1ObjectIdentifier("1.3.6.1.4.1.57683.2");

    /** Reads a certificate's subject; throws as {@link #of(X500Name)} does. */
    public static CertificateSubject of(X509Certificate certificate) {
        return of(X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
    }

    /**
     * Parses a subject.
     *
     * @throws IllegalArgumentException if a relevant attribute is not a string, or the UID is empty or repeated
     */
    public static CertificateSubject of(X500Name subject) {
        String commonName = "";
        List<String> organizations = new ArrayList<>();
        List<String> uids = new ArrayList<>();
        for (RDN part : subject.getRDNs()) {
            for (AttributeTypeAndValue attribute : part.getTypesAndValues()) {
                if (attribute.getType().equals(BCStyle.CN)) {
                    commonName = text(attribute.getValue());
                } else if (attribute.getType().equals(BCStyle.O)) {
                    organizations.add(text(attribute.getValue()));
                } else if (attribute.getType().equals(UID)) {
                    uids.add(text(attribute.getValue()));
                }
            }
        }
        if (uids.size() > 1 || uids.contains("")) {
            throw new IllegalArgumentException("subject must have at most one UID, which must not be empty: " + uids);
        }
        return new CertificateSubject(commonName, List.copyOf(organizations), uids.isEmpty() ? "" : uids.getFirst());
    }

    private static String text(ASN1Encodable value) {
        if (value instanceof ASN1String text && !(value instanceof ASN1UniversalString)) {
            return text.getString();
        }
        throw new IllegalArgumentException("subject attribute is not a string");
    }
}
