package io.myriad.controller.admissionpolicy;

import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.custom.Structural;
import io.myriad.api.tree.JsonNodes;

/** Finds the schemas of kinds in the OpenAPI document of their group version. */
final class KindSchemas {
    private static final String REFERENCE = "#/components/schemas/";
    private static final String INT_OR_STRING = "int-or-string";

    private final JsonNode schemas;

    /** @param document an OpenAPI document from {@code /openapi/v3} */
    KindSchemas(JsonNode document) {
        this.schemas = document.path("components").path("schemas");
    }

    /** Returns the schema of a kind with all references resolved, or null if the document has none. */
    @Nullable
    Structural find(GroupVersionKind kind) {
        for (JsonNode schema : schemas) {
            for (JsonNode name : schema.path("x-kubernetes-group-version-kind")) {
                if (name.path("kind").asString("").equals(kind.kind())
                        && name.path("group").asString("").equals(kind.group())
                        && name.path("version").asString("").equals(kind.version())) {
                    return Structural.of(resolve(schema, new HashSet<>()));
                }
            }
        }
        return null;
    }

    /** @param above the enclosing schemas; a recursive reference to one of them resolves to an object without fields */
    private ObjectNode resolve(JsonNode schema, Set<String> above) {
        String reference = reference(schema);
        if (!reference.isEmpty()) {
            if (!above.add(reference)) {
                return JsonNodes.FACTORY.objectNode().put("type", "object");
            }
            ObjectNode resolved = resolve(schemas.path(reference), above);
            above.remove(reference);
            return resolved;
        }
        ObjectNode resolved = JsonNodes.FACTORY.objectNode();
        schema.forEachEntry((keyword, value) -> {
            switch (keyword) {
                case "properties" -> {
                    ObjectNode properties = resolved.putObject(keyword);
                    value.forEachEntry((name, property) -> properties.set(name, resolve(property, above)));
                }
                case "items", "additionalProperties" -> resolved.set(keyword,
                        value.isObject() ? resolve(value, above) : value);
                default -> resolved.set(keyword, value);
            }
        });
        if (schema.path("format").asString("").equals(INT_OR_STRING)) {
            resolved.put("x-kubernetes-int-or-string", true);
        }
        return resolved;
    }

    /**
     * Returns the name of the referenced schema, whether given directly or inside {@code allOf}; empty if there is
     * none.
     */
    private static String reference(JsonNode schema) {
        String direct = schema.path("$ref").asString("");
        if (!direct.isEmpty()) {
            return direct.substring(REFERENCE.length());
        }
        for (JsonNode one : schema.path("allOf")) {
            String wrapped = reference(one);
            if (!wrapped.isEmpty()) {
                return wrapped;
            }
        }
        return "";
    }
}
