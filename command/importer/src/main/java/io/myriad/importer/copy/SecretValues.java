package io.myriad.importer.copy;

import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Replaces the values of Secrets. */
final class SecretValues {
    static final String KIND = "Secret";
    /** Any other annotation may repeat the values, possibly encoded or compressed. */
    private static final Set<String> KEPT_ANNOTATIONS = Set.of("kubernetes.io/service-account.name",
            "kubernetes.io/service-account.uid", "meta.helm.sh/release-name", "meta.helm.sh/release-namespace");

    private SecretValues() {}

    /** Cleans a Secret, or a custom resource that embeds Secrets. Returns whether the value is or has any. */
    static boolean replaceIn(JsonNode value) {
        boolean found = value.path("kind").stringValue("").equals(KIND)
                && (value.has("data") || value.has("stringData") || value.has("metadata"));
        if (found) {
            Set<String> keys = new TreeSet<>(value.path("data").propertyNames());
            keys.addAll(value.path("stringData").propertyNames());
            ObjectNode secret = value.asObject().remove(List.of("data", "stringData"));
            // The token controller fills an empty Secret with a token of the copy.
            if (!secret.path("type").stringValue("").equals("kubernetes.io/service-account-token")) {
                keys.forEach(key -> secret.withObjectProperty("data").put(key, placeholder(key)));
            }
        } else {
            for (JsonNode child : value) {
                found |= replaceIn(child);
            }
        }
        if (found && value.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.retain(KEPT_ANNOTATIONS);
        }
        return found;
    }

    /** Returns the placeholder for a key, in Base64. Validation requires registry credentials to be JSON. */
    static String placeholder(String key) {
        return Base64.getEncoder()
                .encodeToString((key.startsWith(".docker") ? "{}" : Placeholders.VALUE).getBytes(UTF_8));
    }
}
