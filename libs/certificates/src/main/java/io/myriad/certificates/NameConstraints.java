package io.myriad.certificates;

import java.io.IOException;
import java.net.URI;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.netty.util.NetUtil;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.jspecify.annotations.Nullable;

/** The name constraints of a CA. As in Go, they restrict subject alternative names, but never a subject. */
final class NameConstraints {
    static final String OID = "2.5.29.30";

    /** The kinds of names that can be constrained, by their tag. */
    private static final Map<Integer, String> KINDS = Map.of(AlternativeNames.DNS, "DNS name", AlternativeNames.IP,
            "IP address", AlternativeNames.EMAIL, "email address", AlternativeNames.URI, "URI");

    private NameConstraints() {}

    static boolean arePresentIn(X509Certificate authority) {
        return authority.getExtensionValue(OID) != null;
    }

    /** Throws unless the CA's constraints allow all names of the certificates below it. */
    static void check(X509Certificate authority, List<X509Certificate> below) throws CertificateException {
        if (!arePresentIn(authority)) {
            return;
        }
        try {
            Subtrees subtrees = Subtrees.of(authority);
            if (subtrees.hasUnknownKind() && authority.getCriticalExtensionOIDs().contains(OID)) {
                throw new CertificateException("x509: unhandled critical extension");
            }
            for (X509Certificate certificate : below) {
                for (int tag : KINDS.keySet()) {
                    for (String name : AlternativeNames.of(certificate, tag)) {
                        subtrees.check(tag, name);
                    }
                }
            }
        } catch (IOException | IllegalArgumentException | IllegalStateException | ClassCastException e) {
            throw new CertificateException("x509: invalid name or name constraint: " + e.getMessage());
        }
    }

    /** The parsed extension. It is a class of its own so that BouncyCastle is loaded only for constrained CAs. */
    private record Subtrees(List<GeneralName> permitted, List<GeneralName> excluded) {
        static Subtrees of(X509Certificate authority) throws IOException {
            var constraints = org.bouncycastle.asn1.x509.NameConstraints
                    .getInstance(JcaX509ExtensionUtils.parseExtensionValue(authority.getExtensionValue(OID)));
            return new Subtrees(bases(constraints.getPermittedSubtrees()), bases(constraints.getExcludedSubtrees()));
        }

        private static List<GeneralName> bases(GeneralSubtree @Nullable [] subtrees) {
            return subtrees == null ? List.of() : Stream.of(subtrees).map(GeneralSubtree::getBase).toList();
        }

        boolean hasUnknownKind() {
            return Stream.concat(permitted.stream(), excluded.stream())
                    .anyMatch(base -> !KINDS.containsKey(base.getTagNo()));
        }

        void check(int tag, String name) throws CertificateException {
            List<GeneralName> allowed = permitted.stream().filter(base -> base.getTagNo() == tag).toList();
            if (!allowed.isEmpty() && allowed.stream().noneMatch(base -> contains(base, name))) {
                throw violation(tag, name, "is not permitted by any constraint");
            }
            if (excluded.stream().filter(base -> base.getTagNo() == tag)
                    .anyMatch(base -> contains(base, name) || isMatchedByWildcard(base, name))) {
                throw violation(tag, name, "is excluded by a constraint");
            }
        }

        private static boolean contains(GeneralName base, String name) {
            if (base.getTagNo() == AlternativeNames.IP) {
                return isInNetwork(NetUtil.createByteArrayFromIpAddressString(name),
                        ASN1OctetString.getInstance(base.getName()).getOctets());
            }
            String constraint = ((ASN1String) base.getName()).getString();
            return switch (base.getTagNo()) {
                case AlternativeNames.EMAIL -> isMailboxOf(name, constraint);
                case AlternativeNames.URI -> isInDomain(hostOf(name), constraint);
                default -> isInDomain(name, constraint);
            };
        }

        /** Whether the name is a wildcard that stands for the base, among other names. */
        private static boolean isMatchedByWildcard(GeneralName base, String name) {
            if (base.getTagNo() != AlternativeNames.DNS || !name.startsWith("*.")) {
                return false;
            }
            String domain = ((ASN1String) base.getName()).getString();
            return domain.substring(domain.indexOf('.') + 1).equalsIgnoreCase(name.substring(2));
        }
    }

    /** @param network an address followed by its mask */
    private static boolean isInNetwork(byte[] address, byte[] network) {
        return network.length == 2 * address.length && IntStream.range(0, address.length)
                .allMatch(i -> ((address[i] ^ network[i]) & network[address.length + i]) == 0);
    }

    /** A domain contains itself and its subdomains; with a leading dot, only its subdomains. */
    private static boolean isInDomain(String name, String domain) {
        if (name.endsWith(".")) {
            throw new IllegalArgumentException("\"" + name + "\" ends with a dot");
        }
        String suffix = domain.startsWith(".") ? domain : "." + domain;
        return domain.isEmpty() || name.equalsIgnoreCase(domain)
                || name.toLowerCase(Locale.ROOT).endsWith(suffix.toLowerCase(Locale.ROOT));
    }

    /** A constraint is a domain or one address, of which only the local part is case-sensitive. */
    private static boolean isMailboxOf(String address, String constraint) {
        int domain = address.lastIndexOf('@') + 1;
        return constraint.contains("@")
                ? constraint.startsWith(address.substring(0, domain)) && constraint.equalsIgnoreCase(address)
                : isInDomain(address.substring(domain), constraint);
    }

    private static String hostOf(String uri) {
        String host = URI.create(uri).getHost();
        if (host == null || NetUtil.createByteArrayFromIpAddressString(host) != null) {
            throw new IllegalArgumentException("URI \"" + uri + "\" has no DNS name");
        }
        return host;
    }

    private static CertificateException violation(int tag, String name, String problem) {
        return new CertificateException(
                "x509: a root or intermediate certificate is not authorized to sign for this name: "
                        + KINDS.get(tag) + " \"" + name + "\" " + problem);
    }
}
