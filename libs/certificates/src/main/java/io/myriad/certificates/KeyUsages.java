package io.myriad.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;

/**
 * The key usages and extended key usages of a certificate.
 *
 * @param bits a bit mask of {@link KeyUsage} values
 * @param purposes the extended key usages, in the order in which certificates list them
 */
record KeyUsages(int bits, List<KeyPurposeId> purposes) {
    private static final Map<String, Integer> BITS = Map.of("signing", KeyUsage.digitalSignature, "digital signature",
            KeyUsage.digitalSignature, "content commitment", KeyUsage.nonRepudiation, "key encipherment",
            KeyUsage.keyEncipherment, "key agreement", KeyUsage.keyAgreement, "data encipherment",
            KeyUsage.dataEncipherment, "cert sign", KeyUsage.keyCertSign, "crl sign", KeyUsage.cRLSign, "encipher only",
            KeyUsage.encipherOnly, "decipher only", KeyUsage.decipherOnly);

    private enum Purpose {
        ANY("any", KeyPurposeId.anyExtendedKeyUsage),
        SERVER("server auth", KeyPurposeId.id_kp_serverAuth),
        CLIENT("client auth", KeyPurposeId.id_kp_clientAuth),
        CODE("code signing", KeyPurposeId.id_kp_codeSigning),
        EMAIL("email protection", KeyPurposeId.id_kp_emailProtection),
        IPSEC_END_SYSTEM("ipsec end system", KeyPurposeId.id_kp_ipsecEndSystem),
        IPSEC_TUNNEL("ipsec tunnel", KeyPurposeId.id_kp_ipsecTunnel),
        IPSEC_USER("ipsec user", KeyPurposeId.id_kp_ipsecUser),
        TIME("timestamping", KeyPurposeId.id_kp_timeStamping),
        OCSP("ocsp signing", KeyPurposeId.id_kp_OCSPSigning),
        MICROSOFT("microsoft sgc", id("1.3.6.1.4.1.311.10.3.3")),
        NETSCAPE("netscape sgc", id("2.16.840.1.113730.4.1"));

        private final String text;
        private final KeyPurposeId id;

        Purpose(String text, KeyPurposeId id) {
            this.text = text;
            this.id = id;
        }

        private static KeyPurposeId id(String number) {
            return KeyPurposeId.getInstance(new ASN1ObjectIdentifier(number));
        }
    }

    /** Parses usage names of the Kubernetes API, such as {@code client auth}. */
    static KeyUsages named(Collection<String> names) throws GeneralSecurityException {
        int bits = 0;
        Map<Purpose, KeyPurposeId> purposes = new EnumMap<>(Purpose.class);
        Collection<String> unknown = new TreeSet<>(names);
        for (String name : names) {
            String usual = name.equals("s/mime") ? "email protection" : name;
            Integer bit = BITS.get(usual);
            if (bit != null) {
                bits |= bit;
                unknown.remove(name);
            }
            for (Purpose purpose : Purpose.values()) {
                if (purpose.text.equals(usual)) {
                    purposes.put(purpose, purpose.id);
                    unknown.remove(name);
                }
            }
        }
        if (!unknown.isEmpty()) {
            throw new GeneralSecurityException("unrecognized usage values: " + unknown);
        }
        return new KeyUsages(bits, List.copyOf(purposes.values()));
    }

    void addTo(X509v3CertificateBuilder certificate) throws IOException {
        if (bits != 0) {
            certificate.addExtension(Extension.keyUsage, true, new KeyUsage(bits));
        }
        if (!purposes.isEmpty()) {
            certificate.addExtension(Extension.extendedKeyUsage, false,
                    new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
        }
    }
}
