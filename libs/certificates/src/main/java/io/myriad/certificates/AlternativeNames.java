package io.myriad.certificates;

import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.netty.util.NetUtil;

/** The subject alternative names of a certificate. As in Go, only they say which hosts it is valid for. */
public final class AlternativeNames {
    static final String OID = "2.5.29.17";
    /** The tags of GeneralName in RFC 5280. */
    static final int EMAIL = 1;
    static final int DNS = 2;
    static final int URI = 6;
    static final int IP = 7;

    private static final Pattern LABEL = Pattern.compile("[a-z0-9_][a-z0-9_-]*");
    private static final int MAX_NAMES_IN_MESSAGE = 100;

    private AlternativeNames() {}

    /** Returns the names with a tag. */
    static List<String> of(X509Certificate certificate, int tag) throws CertificateParsingException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names == null && certificate.getExtensionValue(OID) != null) {
            throw new CertificateParsingException("x509: invalid subject alternative names");
        }
        return names == null
                ? List.of()
                : names.stream().filter(name -> name.get(0).equals(tag)).map(name -> (String) name.get(1)).toList();
    }

    /** Whether a certificate is valid for a DNS name or an IP address, which may be in brackets. */
    public static boolean cover(X509Certificate certificate, String host) {
        try {
            InetAddress address = NetUtil.createInetAddressFromIpAddressString(host);
            return address == null
                    ? of(certificate, DNS).stream().anyMatch(name -> matches(name, host))
                    : of(certificate, IP).stream()
                            .anyMatch(name -> address.equals(NetUtil.createInetAddressFromIpAddressString(name)));
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    /** Throws with Go's message unless the certificate is valid for the host. */
    static void verifyHost(X509Certificate certificate, String host) throws CertificateException {
        if (cover(certificate, host)) {
            return;
        }
        boolean isAddress = NetUtil.createInetAddressFromIpAddressString(host) != null;
        List<String> names = of(certificate, isAddress ? IP : DNS);
        String problem;
        if (certificate.getExtensionValue(OID) == null && matches(commonName(certificate), host)) {
            problem = "certificate relies on legacy Common Name field, use SANs instead";
        } else if (names.size() >= MAX_NAMES_IN_MESSAGE) {
            problem = "certificate is valid for " + names.size() + " names, but none matched " + host;
        } else if (!names.isEmpty()) {
            problem = "certificate is valid for " + String.join(", ", names) + ", not " + host;
        } else if (isAddress) {
            problem = "cannot validate certificate for " + host + " because it doesn't contain any IP SANs";
        } else {
            problem = "certificate is not valid for any names, but wanted to match " + host;
        }
        throw new CertificateException("x509: " + problem);
    }

    private static String commonName(X509Certificate certificate) {
        try {
            return CertificateSubject.of(certificate).commonName();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** A wildcard is a whole first label, and stands for one label. Names that are no host names must be equal. */
    private static boolean matches(String certified, String wanted) {
        String pattern = certified.toLowerCase(Locale.ROOT);
        String name = wanted.toLowerCase(Locale.ROOT);
        String host = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        boolean wildcard = pattern.startsWith("*.");
        if (!isHostName(host) || !isHostName(wildcard ? pattern.substring(2) : pattern)) {
            return !host.isEmpty() && pattern.equals(name);
        }
        int dot = host.indexOf('.');
        return wildcard ? dot > 0 && host.substring(dot).equals(pattern.substring(1)) : host.equals(pattern);
    }

    private static boolean isHostName(String name) {
        return Stream.of(name.split("\\.", -1)).allMatch(LABEL.asMatchPredicate());
    }
}
