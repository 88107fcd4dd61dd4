package io.myriad.apiserver.openapi;

import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * Encodes a v2 document as gnostic's {@code openapi.v2.Document}, the protobuf form that kubectl and client-go request.
 * It is converted from the JSON form and covers the fields that {@link OpenApi} generates; vendor extensions are
 * embedded as JSON, which is valid YAML.
 */
final class ProtobufDocument {
    /** The field numbers in a PathItem, by HTTP method. */
    private static final Map<String, Integer> METHODS = Map.of("get", 2, "put", 3, "post", 4, "delete", 5, "options",
            6, "head", 7, "patch", 8);

    private ProtobufDocument() {}

    static byte[] write(JsonNode document) {
        ProtobufMessage message = new ProtobufMessage();
        message.text(1, document.path("swagger"));
        message.message(2, info -> info.text(1, document.path("info").path("title")).text(2,
                document.path("info").path("version")));
        message.message(8, paths -> document.path("paths").forEachEntry(
                paths.named(2, ProtobufDocument::pathItem)));
        message.message(9, definitions -> document.path("definitions").forEachEntry(
                definitions.named(1, ProtobufDocument::schema)));
        for (JsonNode requirement : document.path("security")) {
            message.message(12, all -> requirement.forEachEntry(all.named(1, (scopes, into) -> {})));
        }
        message.message(13, all -> document.path("securityDefinitions").forEachEntry(all.named(1,
                (definition, into) -> into.message(2, key -> key.text(1, definition.path("type"))
                        .text(2, definition.path("name")).text(3, definition.path("in"))))));
        return message.bytes();
    }

    private static void pathItem(JsonNode item, ProtobufMessage into) {
        METHODS.entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(method -> {
            JsonNode operation = item.path(method.getKey());
            if (operation.isObject()) {
                into.message(method.getValue(), content -> operation(operation, content));
            }
        });
        for (JsonNode parameter : item.path("parameters")) {
            into.message(9, content -> parameter(parameter, content));
        }
    }

    private static void operation(JsonNode operation, ProtobufMessage into) {
        operation.path("tags").forEach(tag -> into.text(1, tag));
        into.text(5, operation.path("operationId"));
        operation.path("produces").forEach(media -> into.text(6, media));
        operation.path("consumes").forEach(media -> into.text(7, media));
        for (JsonNode parameter : operation.path("parameters")) {
            into.message(8, content -> parameter(parameter, content));
        }
        into.message(9, responses -> operation.path("responses").forEachEntry(responses.named(1,
                (response, content) -> content.message(1, answer -> {
                    answer.text(1, response.path("description"));
                    if (response.has("schema")) {
                        answer.message(2, item -> item.message(1, schema -> schema(response.path("schema"), schema)));
                    }
                }))));
        operation.path("schemes").forEach(scheme -> into.text(10, scheme));
        into.extensions(13, operation);
    }

    private static void parameter(JsonNode parameter, ProtobufMessage into) {
        into.message(1, either -> {
            switch (parameter.path("in").stringValue("")) {
                case "body" -> either.message(1, body -> body.text(2, parameter.path("name"))
                        .text(3, parameter.path("in")).flag(4, parameter.path("required"))
                        .message(5, schema -> schema(parameter.path("schema"), schema)));
                case "header" -> either.message(2, other -> other.message(1, header -> named(parameter, header)
                        .text(5, parameter.path("type")).flag(19, parameter.path("uniqueItems"))));
                case "formData" -> either.message(2, other -> other.message(2, form -> named(parameter, form)
                        .text(6, parameter.path("type")).flag(20, parameter.path("uniqueItems"))));
                case "query" -> either.message(2, other -> other.message(3, query -> named(parameter, query)
                        .text(6, parameter.path("type")).flag(20, parameter.path("uniqueItems"))));
                case "path" -> either.message(2, other -> other.message(4, path -> named(parameter, path)
                        .text(5, parameter.path("type")).flag(19, parameter.path("uniqueItems"))));
                default -> {
                    // Ignore invalid values, which an extension server's document may contain.
                }
            }
        });
    }

    private static ProtobufMessage named(JsonNode parameter, ProtobufMessage into) {
        return into.flag(1, parameter.path("required")).text(2, parameter.path("in"))
                .text(3, parameter.path("description")).text(4, parameter.path("name"));
    }

    private static void schema(JsonNode schema, ProtobufMessage into) {
        into.text(1, schema.path("$ref")).text(2, schema.path("format")).text(4, schema.path("description"));
        if (schema.has("default")) {
            into.message(5, value -> value.text(2, schema.get("default").toString()));
        }
        schema.path("required").forEach(name -> into.text(19, name));
        for (JsonNode value : schema.path("enum")) {
            into.message(20, any -> any.text(2, value.toString()));
        }
        JsonNode more = schema.path("additionalProperties");
        if (more.isObject()) {
            into.message(21, either -> either.message(1, content -> schema(more, content)));
        } else if (more.isBoolean()) {
            into.message(21, either -> either.flag(2, more));
        }
        if (schema.path("type").isString()) {
            into.message(22, type -> type.text(1, schema.path("type")));
        }
        if (schema.path("items").isObject()) {
            into.message(23, items -> items.message(1, content -> schema(schema.path("items"), content)));
        }
        for (JsonNode part : schema.path("allOf")) {
            into.message(24, content -> schema(part, content));
        }
        if (schema.path("properties").isObject()) {
            into.message(25, properties -> schema.path("properties").forEachEntry(
                    properties.named(1, ProtobufDocument::schema)));
        }
        into.extensions(31, schema);
    }
}
