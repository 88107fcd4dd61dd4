package io.myriad.importer.source;

import java.util.Locale;

import tools.jackson.databind.JsonNode;

import io.myriad.api.value.Names;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Notes;

/** Interprets the error files of a support bundle: a list of messages, or messages by namespace or custom resource. */
final class CollectorErrors {
    private static final String CUSTOM = "custom-resources";

    private CollectorErrors() {}

    /** Whether the errors are about objects, rather than about discovery or permissions. */
    static boolean concernObjects(String resource) {
        return resource.equals(CUSTOM) || ResourceNames.find(resource) != null;
    }

    static void note(String resource, JsonNode errors, String file, Notes notes) {
        if (errors.isObject()) {
            errors.forEachEntry((key, message) -> note(
                    resource.equals(CUSTOM) ? new PathHint(key, "") : new PathHint(resource, namespace(key)), message,
                    file, notes));
        } else {
            errors.forEach(message -> note(new PathHint(resource, ""), message, file, notes));
        }
    }

    private static String namespace(String key) {
        return Names.dns1123Label(key).isEmpty() ? key : "";
    }

    private static void note(PathHint hint, JsonNode message, String file, Notes notes) {
        String what = hint.resource() + (hint.namespace().isEmpty() ? "" : " in " + hint.namespace());
        if (message.stringValue("").toLowerCase(Locale.ROOT).contains("forbidden")) {
            notes.forbidden("resources that the bundle's collector could not list", what);
            notes.coverage().add(hint.gap(Gaps.Cause.FORBIDDEN, file + ": no permission to list " + what));
        } else {
            notes.leftOut("resources that the bundle's collector failed to list", what);
            notes.coverage().add(hint.gap(Gaps.Cause.UNAVAILABLE, file + ": failed to list " + what));
        }
    }
}
