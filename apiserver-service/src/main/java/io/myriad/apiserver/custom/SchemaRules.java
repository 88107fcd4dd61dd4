package io.myriad.apiserver.custom;

import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.JsonNode;

import io.myriad.api.FieldError;
import io.myriad.api.custom.Structural;
import io.myriad.cel.validation.CelEngine;

/** Validates the schema of a version: structure, extensions, defaults, and CEL rules. */
final class SchemaRules {
    private static final List<String> AT_ROOT = List.of("Description", "Type", "Format", "Title", "Maximum",
            "ExclusiveMaximum", "Minimum", "ExclusiveMinimum", "MaxLength", "MinLength", "Pattern", "MaxItems",
            "MinItems",
            "UniqueItems", "MultipleOf", "Required", "Items", "Properties", "ExternalDocs", "Example",
            "XPreserveUnknownFields", "XValidations");

    private SchemaRules() {}

    /**
     * Validates a schema.
     *
     * @param path the schema's field path
     * @param withStatus whether the status subresource is enabled
     * @param engine compiles the CEL rules and evaluates them on the defaults
     */
    static List<FieldError> check(JsonNode schema, String path, boolean withStatus, CelEngine engine) {
        List<FieldError> errors = new ArrayList<>();
        if (withStatus) {
            checkRoot(schema, path, errors);
        }
        if (Schemas.flag(schema, "nullable")) {
            errors.add(FieldError.forbidden(path + ".nullable", "nullable cannot be true at the root"));
        }
        List<FieldError> structure = new StructureRules().check(schema, path);
        errors.addAll(structure);
        boolean sound = structure.isEmpty();
        if (sound) {
            List<FieldError> defaults = new DefaultRules(engine).check(Structural.of(schema).asResource(), path);
            errors.addAll(defaults);
            sound = defaults.isEmpty();
        }
        List<FieldError> extensions = new ExtensionRules().check(schema, path);
        errors.addAll(extensions);
        if (sound && extensions.isEmpty()) {
            Structural structural = Structural.of(schema).asResource();
            if (structural.hasRules()) {
                errors.addAll(engine.check(structural, path));
            }
        }
        return errors;
    }

    /**
     * With the status subresource, rejects root keywords that would be lost when the status is validated on its own.
     */
    private static void checkRoot(JsonNode schema, String path, List<FieldError> errors) {
        String type = Schemas.text(schema, "type");
        if (!type.isEmpty() && !type.equals("object")) {
            errors.add(FieldError.invalid(path + ".type", type, "only \"object\" is allowed as the type at the root of "
                    + "the schema if the status subresource is enabled"));
            return;
        }
        boolean fits = schema.propertyStream().allMatch(field -> AT_ROOT.contains(goName(field.getKey()))
                || field.getValue().isNull() || field.getValue().isBoolean() && !field.getValue().booleanValue());
        if (!fits) {
            errors.add(FieldError.invalid(path, schema, "only [" + String.join(" ", AT_ROOT)
                    + "] fields are allowed at the root of the schema if the status subresource is enabled"));
        }
    }

    /**
     * Returns the Go field name used in errors: {@code XPreserveUnknownFields} for
     * x-kubernetes-preserve-unknown-fields.
     */
    private static String goName(String field) {
        StringBuilder name = new StringBuilder();
        for (String word : field.replaceFirst("^x-kubernetes-", "x-").split("-")) {
            name.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
        }
        return name.toString();
    }
}
