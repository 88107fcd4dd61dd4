package io.myriad.apiserver.custom;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Structural;
import io.myriad.api.value.Names;
import io.myriad.apiserver.registry.ObjectMetaValidation;

/** Validates embedded resources in custom resources: their {@code apiVersion}, {@code kind} and metadata. */
final class EmbeddedRules {
    private EmbeddedRules() {}

    /**
     * Validates the embedded resources in a value.
     *
     * @param path the value's field path; empty for the custom resource itself, which is validated separately
     */
    static List<FieldError> check(JsonNode value, Structural schema, String path) {
        List<FieldError> errors = new ArrayList<>();
        check(value, schema, path, errors);
        return errors;
    }

    private static void check(JsonNode value, Structural schema, String path, List<FieldError> errors) {
        if (value instanceof ObjectNode object) {
            if (schema.embedded() && !path.isEmpty()) {
                errors.addAll(checkObject(object, path + "."));
            }
            object.forEachEntry((name, field) -> {
                Structural below = schema.field(name);
                if (below != null) {
                    check(field, below, path.isEmpty() ? name : path + "." + name, errors);
                }
            });
        } else if (value.isArray() && schema.items() != null) {
            Structural items = schema.items();
            for (int i = 0; i < value.size(); i++) {
                check(value.get(i), items, path + "[" + i + "]", errors);
            }
        }
    }

    /** Validates one embedded resource; {@code prefix} is prepended to the field paths in errors. */
    static List<FieldError> checkObject(ObjectNode object, String prefix) {
        List<FieldError> errors = new ArrayList<>();
        for (String name : List.of("apiVersion", "kind")) {
            JsonNode value = object.get(name);
            if (value == null) {
                errors.add(FieldError.required(prefix + name, ""));
            } else if (!value.isString()) {
                errors.add(FieldError.invalid(prefix + name, value, "must be a string"));
            } else if (value.stringValue().isEmpty()) {
                errors.add(FieldError.invalid(prefix + name, "", "must not be empty"));
            }
        }
        String apiVersion = object.path("apiVersion").stringValue("");
        if (apiVersion.indexOf('/') != apiVersion.lastIndexOf('/')) {
            errors.add(FieldError.invalid(prefix + "apiVersion", apiVersion,
                    "unexpected GroupVersion string: " + apiVersion));
        }
        String kind = object.path("kind").stringValue("");
        List<String> problems = kind.isEmpty() ? List.of() : Names.dns1035Label(kind.toLowerCase(Locale.ROOT));
        if (!problems.isEmpty()) {
            errors.add(FieldError.invalid(prefix + "kind", kind,
                    "may have mixed case, but should otherwise match: " + String.join(",", problems)));
        }
        if (object.path("metadata").isObject()) {
            ObjectMetaValidation.checkEmbedded(object).forEach(error -> errors
                    .add(new FieldError(error.type(), prefix + error.field(), error.detail())));
        }
        return errors;
    }
}
