package io.myriad.apiserver.trust;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CertificatePolicies;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PolicyInformation;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v1CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

import io.myriad.apiserver.TestKeys;
import io.myriad.apiserver.config.RecordedCase;
import io.myriad.certificates.CredentialChain;
import io.myriad.certificates.KeyPairs;
import io.myriad.certificates.Pem;

/**
 * The certificates of a line of {@code chains.txt}, which explains the options.
 *
 * @param presented what the peer sends
 * @param authorities the trusted certificates in PEM
 * @param serverName the {@code tls-server-name}, or empty
 */
record Chain(String name, CredentialChain presented, String authorities, String serverName) {
    private static final Map<String, Integer> NAME_TAGS = Map.of("dns", GeneralName.dNSName, "ip",
            GeneralName.iPAddress, "email", GeneralName.rfc822Name, "uri", GeneralName.uniformResourceIdentifier, "dir",
            GeneralName.directoryName);
    private static final Map<String, KeyPurposeId> PURPOSES = Map.of("server", KeyPurposeId.id_kp_serverAuth, "client",
            KeyPurposeId.id_kp_clientAuth, "any", KeyPurposeId.anyExtendedKeyUsage, "email",
            KeyPurposeId.id_kp_emailProtection);
    private static final Map<String, Integer> KEY_USAGES = Map.of("sign", KeyUsage.digitalSignature, "agree",
            KeyUsage.keyAgreement, "encipher", KeyUsage.keyEncipherment);
    private static final BouncyCastleProvider SIGNATURES = new BouncyCastleProvider();

    private record Issuer(X500Name name, KeyPair keys) {}

    static Chain of(RecordedCase line) {
        try {
            return build(line.columns().getFirst(), line.columns().stream().skip(1).map(Chain::options).toList());
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalArgumentException(line.toString(), e);
        }
    }

    private static Map<String, String> options(String column) {
        return Stream.of(column.split(" ", -1)).map(option -> option.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts.length > 1 ? parts[1] : ""));
    }

    private static Chain build(String name, List<Map<String, String>> certificates)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        List<X509Certificate> presented = new ArrayList<>();
        StringBuilder authorities = new StringBuilder();
        Issuer issuer = null;
        for (int i = certificates.size() - 1; i >= 0; i--) {
            Map<String, String> options = certificates.get(i);
            boolean isRoot = issuer == null;
            Issuer own = new Issuer(options.containsKey("self-issued")
                    ? issuer.name
                    : new X500Name("O=" + name + ",CN=" + (i == 0 ? "localhost" : "ca-" + i)), keys(options));
            Issuer signer = isRoot ? own : issuer;
            if (options.containsKey("renewed")) {
                Map<String, String> old = new HashMap<>(options);
                old.put("expired", "");
                authorities.append(Pem.encode(sign(old, own, signer, false)));
            }
            X509Certificate certificate = sign(options, own,
                    options.containsKey("forged") ? new Issuer(signer.name, KeyPairs.generate()) : signer, i == 0);
            if (options.containsKey("trusted") || (isRoot && !options.containsKey("untrusted"))) {
                authorities.append(Pem.encode(certificate));
            } else if (isRoot) {
                Issuer other = new Issuer(new X500Name("CN=other-" + name), KeyPairs.generate());
                authorities.append(Pem.encode(sign(Map.of(), other, other, false)));
            }
            if (i == 0 || options.containsKey("sent") || (!isRoot && !options.containsKey("omitted"))) {
                presented.add(options.containsKey("last") ? presented.size() : 0, certificate);
            }
            issuer = own;
        }
        return new Chain(name, new CredentialChain(issuer.keys.getPrivate(), presented), authorities.toString(),
                certificates.getFirst().getOrDefault("connect", ""));
    }

    private static KeyPair keys(Map<String, String> options) {
        return switch (options.getOrDefault("key", "")) {
            case "rsa" -> TestKeys.RSA;
            case "rsa512" -> generate("RSA", 512);
            case "p521" -> generate("EC", 521);
            case "ed25519" -> generate("Ed25519", 255);
            default -> KeyPairs.generate();
        };
    }

    private static KeyPair generate(String algorithm, int bits) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(bits);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static X509Certificate sign(Map<String, String> options, Issuer subject, Issuer issuer, boolean isLeaf)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        Instant now = Instant.now();
        Date from = Date.from(now.plus(Duration.ofDays(options.containsKey("future") ? 1 : -2)));
        Date until = Date.from(now.plus(Duration.ofDays(options.containsKey("expired") ? -1 : 2)));
        BigInteger serial = BigInteger.valueOf(options.containsKey("negative") ? -5 : 5);
        ContentSigner signer = new JcaContentSignerBuilder(options.getOrDefault("signature", "SHA256withECDSA"))
                .setProvider(SIGNATURES).build(issuer.keys.getPrivate());
        if (options.containsKey("v1")) {
            return new JcaX509CertificateConverter().getCertificate(
                    new JcaX509v1CertificateBuilder(issuer.name, serial, from, until, subject.name,
                            subject.keys.getPublic()).build(signer));
        }
        X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(issuer.name, serial, from, until,
                subject.name, subject.keys.getPublic());
        addRoles(builder, options, isLeaf);
        addNames(builder, options, isLeaf);
        addOtherExtensions(builder, options);
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    }

    private static void addRoles(X509v3CertificateBuilder builder, Map<String, String> options, boolean isLeaf)
            throws IOException {
        String authority = options.getOrDefault("ca", Boolean.toString(!isLeaf));
        if (!authority.equals("absent")) {
            builder.addExtension(Extension.basicConstraints, true, options.containsKey("pathlen")
                    ? new BasicConstraints(Integer.parseInt(options.get("pathlen")))
                    : new BasicConstraints(Boolean.parseBoolean(authority)));
        }
        if (options.containsKey("key-usage")) {
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KEY_USAGES.get(options.get("key-usage"))));
        }
        if (options.containsKey("usage")) {
            builder.addExtension(Extension.extendedKeyUsage, true,
                    new ExtendedKeyUsage(PURPOSES.get(options.get("usage"))));
        }
    }

    private static void addNames(X509v3CertificateBuilder builder, Map<String, String> options, boolean isLeaf)
            throws IOException {
        String names = (options.getOrDefault("names", isLeaf ? "dns:localhost,dns:hook.default.svc" : "") + ","
                + options.getOrDefault("also", ""));
        if (!names.equals(",")) {
            builder.addExtension(Extension.subjectAlternativeName, false,
                    new GeneralNames(names(names).toArray(GeneralName[]::new)));
        }
        if (options.containsKey("permit") || options.containsKey("exclude")) {
            builder.addExtension(Extension.nameConstraints, !options.containsKey("advisory"),
                    new NameConstraints(subtrees(options.get("permit")), subtrees(options.get("exclude"))));
        }
    }

    private static void addOtherExtensions(X509v3CertificateBuilder builder, Map<String, String> options)
            throws IOException {
        ASN1ObjectIdentifier example = new ASN1ObjectIdentifier("2.999.1");
        if (options.containsKey("critical")) {
            builder.addExtension(example, true, DERNull.INSTANCE);
        }
        if (options.containsKey("policy")) {
            builder.addExtension(Extension.certificatePolicies, true,
                    new CertificatePolicies(new PolicyInformation(example)));
        }
        if (options.containsKey("requires-policy")) {
            builder.addExtension(Extension.policyConstraints, true,
                    new DERSequence(new DERTaggedObject(false, 0, new ASN1Integer(0))));
        }
        if (options.containsKey("key-ids")) {
            builder.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(new byte[]{1}));
            builder.addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(new byte[]{2}));
        }
    }

    private static GeneralSubtree[] subtrees(String list) {
        return list == null ? null : names(list).map(GeneralSubtree::new).toArray(GeneralSubtree[]::new);
    }

    private static Stream<GeneralName> names(String list) {
        return Stream.of(list.split(",", -1)).filter(name -> !name.isEmpty()).map(name -> name.split(":", 2))
                .map(parts -> new GeneralName(NAME_TAGS.get(parts[0]), parts[1]));
    }
}
