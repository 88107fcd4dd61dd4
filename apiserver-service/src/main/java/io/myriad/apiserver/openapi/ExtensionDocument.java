package io.myriad.apiserver.openapi;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.tree.JsonNodes;

/**
 * The part of an extension server's OpenAPI v2 document that describes one API.
 *
 * @param paths the API's paths
 * @param definitions the definitions that they reference, transitively
 */
record ExtensionDocument(ObjectNode paths, ObjectNode definitions) {
    private static final String DEFINITION = "#/definitions/";
    private static final String PARAMETER = "#/parameters/";
    private static final String KINDS = "x-kubernetes-group-version-kind";

    /**
     * Extracts one API from the server's document.
     *
     * @param prefix the common prefix of the API's paths
     */
    static ExtensionDocument of(JsonNode document, String prefix) {
        ObjectNode paths = JsonNodes.FACTORY.objectNode();
        ObjectNode definitions = JsonNodes.FACTORY.objectNode();
        document.path("paths").forEachEntry((path, item) -> {
            if (path.startsWith(prefix)) {
                paths.set(path, withOwnParameters(item, document.path("parameters")));
            }
        });
        collect(paths, document.path("definitions"), definitions);
        return new ExtensionDocument(paths, definitions);
    }

    /** Inlines shared parameters, so that the parameter names of different servers cannot collide. */
    private static JsonNode withOwnParameters(JsonNode value, JsonNode shared) {
        return mapped(value, node -> {
            String reference = node.path("$ref").asString("");
            JsonNode parameter = shared.path(reference.startsWith(PARAMETER)
                    ? reference.substring(PARAMETER.length())
                    : "");
            return parameter.isObject() ? parameter : node;
        });
    }

    private static void collect(JsonNode value, JsonNode known, ObjectNode into) {
        String reference = value.path("$ref").asString("");
        if (reference.startsWith(DEFINITION)) {
            String name = reference.substring(DEFINITION.length());
            if (known.path(name).isObject() && !into.has(name)) {
                into.set(name, known.path(name));
                collect(known.path(name), known, into);
            }
        }
        value.forEach(below -> collect(below, known, into));
    }

    /** Merges this part into a document, renaming definitions that conflict with existing ones. */
    void addTo(ObjectNode document) {
        ObjectNode known = document.withObjectProperty("definitions");
        Map<String, String> names = new HashMap<>();
        definitions.forEachEntry((name, type) -> {
            String free = name;
            for (int i = 2; known.has(free) && !withoutKinds(known.path(free)).equals(withoutKinds(type))
                    || !free.equals(name) && definitions.has(free); i++) {
                free = name + "_v" + i;
            }
            names.put(DEFINITION + name, DEFINITION + free);
        });
        UnaryOperator<JsonNode> renamed = node -> node.path("$ref").isString()
                ? ((ObjectNode) node.deepCopy()).put("$ref",
                        names.getOrDefault(node.path("$ref").asString(), node.path("$ref").asString()))
                : node;
        definitions.forEachEntry((name, type) -> {
            String free = names.getOrDefault(DEFINITION + name, name).substring(DEFINITION.length());
            if (known.get(free) instanceof ObjectNode same) {
                addKinds(same, type.path(KINDS));
            } else {
                known.set(free, mapped(type, renamed));
            }
        });
        ObjectNode all = document.withObjectProperty("paths");
        paths.forEachEntry((path, item) -> {
            if (!all.has(path)) {
                all.set(path, mapped(item, renamed));
            }
        });
    }

    private static JsonNode withoutKinds(JsonNode type) {
        return type.has(KINDS) ? ((ObjectNode) type.deepCopy()).without(KINDS) : type;
    }

    private static void addKinds(ObjectNode type, JsonNode more) {
        for (JsonNode kind : more) {
            ArrayNode kinds = type.withArrayProperty(KINDS);
            if (kinds.valueStream().noneMatch(kind::equals)) {
                kinds.add(kind);
            }
        }
    }

    /** Returns a copy with a function applied to every object node, top-down. */
    private static JsonNode mapped(JsonNode value, UnaryOperator<JsonNode> change) {
        JsonNode now = value.isObject() ? change.apply(value) : value;
        if (now.isObject()) {
            ObjectNode copy = JsonNodes.FACTORY.objectNode();
            now.forEachEntry((name, below) -> copy.set(name, mapped(below, change)));
            return copy;
        }
        if (now.isArray()) {
            ArrayNode copy = JsonNodes.FACTORY.arrayNode();
            now.forEach(below -> copy.add(mapped(below, change)));
            return copy;
        }
        return now;
    }
}
