package io.myriad.importer.copy;

import java.util.HashMap;
import java.util.Map;

import tools.jackson.databind.JsonNode;

import io.myriad.api.StatusException;
import io.myriad.api.selector.LabelSelector;

/** Stored objects need not pass today's validation, so only what controllers depend on is required. */
final class RequiredFields {
    private RequiredFields() {}

    /** Returns the path of a field that is missing or unusable, or empty. */
    static String missing(Key key, JsonNode spec) {
        return switch (key.kind()) {
            case Key.POD -> spec.path("containers").isEmpty() ? "spec.containers" : "";
            case Key.DEPLOYMENT, Key.REPLICA_SET, Key.STATEFUL_SET, Key.DAEMON_SET, Key.JOB -> ofWorkload(spec);
            case Key.DEFINITION -> ofDefinition(key, spec);
            default -> "";
        };
    }

    private static String ofWorkload(JsonNode spec) {
        if (spec.path("template").path("spec").path("containers").isEmpty()) {
            return "spec.template.spec.containers";
        }
        return selectsTemplate(spec) ? "" : "spec.selector";
    }

    /** A controller whose selector misses its own pods would create them without end. */
    private static boolean selectsTemplate(JsonNode spec) {
        Map<String, String> labels = new HashMap<>();
        spec.path("template").path("metadata").path("labels")
                .forEachEntry((name, value) -> labels.put(name, value.asString("")));
        try {
            return LabelSelector.of(spec.get("selector")).matches(labels);
        } catch (StatusException | IllegalArgumentException e) {
            return false;
        }
    }

    private static String ofDefinition(Key key, JsonNode spec) {
        if (spec.path("versions").isEmpty()) {
            return "spec.versions";
        }
        String name = spec.path("names").path("plural").asString("") + "." + spec.path("group").asString("");
        return key.name().equals(name) ? "" : "spec.names.plural";
    }
}
