package io.myriad.apiserver.bootstrap;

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
 * Merges a server's settings into the ConfigMap {@code extension-apiserver-authentication}. Running servers only add to
 * it, since their CA files and flags differ during a rotation.
 */
final class PublishedTrust {
    private static final Pattern CERTIFICATE = Pattern
            .compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    private PublishedTrust() {}

    /** Returns the stored data with the certificates and names that it lacks. */
    static Map<String, String> merge(JsonNode stored, Map<String, String> own) {
        Map<String, String> data = new TreeMap<>();
        stored.forEachEntry((key, value) -> data.put(key, value.asString("")));
        own.forEach((key, value) -> data.merge(key, value,
                key.endsWith("ca-file") ? PublishedTrust::mergeBundles : PublishedTrust::mergeLists));
        return data;
    }

    private static String mergeBundles(String stored, String own) {
        Set<String> all = certificates(stored);
        return all.addAll(certificates(own)) ? String.join("\n", all) + "\n" : stored;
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
