package io.myriad.apiserver.bootstrap;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
/**
 * Merges a server's settings into the ConfigMap {@code extension-apiserver-authentication}. Servers only add to it,
 * since their CA files and flags differ during a rotation. As upstream, they drop certificates that have expired.
 */
final class PublishedTrust {
    private static final Pattern CERTIFICATE = Pattern
            .compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private PublishedTrust() {}

    /** Returns the stored data with the certificates and names that it lacks. */
    static Map<String, String> merge(JsonNode stored, Map<String, String> own, Instant now) {
        Map<String, String> data = new TreeMap<>();
        stored.forEachEntry((key, value) -> data.put(key, value.asString("")));
        own.forEach((key, value) -> data.merge(key, value,
                key.endsWith("ca-file") ? (one, other) -> mergeBundles(one, other, now) : PublishedTrust::mergeLists));
        return data;
    }

    private static String mergeBundles(String stored, String own, Instant now) {
        Set<String> all = certificates(stored);
        Set<String> wanted = certificates(own);
        boolean dropped = all.removeIf(certificate -> !wanted.contains(certificate) && isExpired(certificate, now));
        return all.addAll(wanted) || dropped ? String.join("\n", all) + "\n" : stored;
    }

    private static boolean isExpired(String pem, Instant now) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificate(
                    new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))) instanceof X509Certificate parsed
                    && parsed.getNotAfter().toInstant().plus(CLOCK_SKEW).isBefore(now);
        } catch (CertificateException e) {
            return false;
        }
    }

    private static Set<String> certificates(String bundle) {
        return CERTIFICATE.matcher(bundle).results().map(MatchResult::group)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static String mergeLists(String stored, String own) {
        try {
            JsonNode list = JsonMapper.shared().readTree(stored);
            return list.isArray()
                    ? JsonMapper.shared().writeValueAsString(Stream.of(list, JsonMapper.shared().readTree(own))
                            .flatMap(JsonNode::valueStream).filter(JsonNode::isString).distinct().toList())
                    : own;
        } catch (JacksonException e) {
            return own;
        }
    }
}
