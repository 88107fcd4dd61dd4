package io.myriad.apiserver.openapi;

import java.util.Map;

import tools.jackson.databind.JsonNode;

/**
 * Encodes a v3 document as gnostic's {@code openapi.v3.Document}. It is converted from the JSON form; vendor extensions
 * are embedded as JSON, which is valid YAML.
 */
final class ProtobufDocumentV3 {
    /** The field numbers in a PathItem, by HTTP method. */
    private static final Map<String, Integer> METHODS = Map.of("get", 4, "put", 5, "post", 6, "delete", 7, "options",
            8, "head", 9, "patch", 10);
    private static final String SCHEMA = "schema";
    private static final String DESCRIPTION = "description";

    private ProtobufDocumentV3() {}

    static byte[] write(JsonNode document) {
        ProtobufMessage message = new ProtobufMessage();
        message.text(1, document.path("openapi"));
        message.message(2, info -> info.text(1, document.path("info").path("title")).text(6,
                document.path("info").path("version")));
        message.message(4, paths -> document.path("paths").forEachEntry(
                paths.named(1, ProtobufDocumentV3::pathItem)));
        JsonNode components = document.path("components");
        message.message(5, all -> all
                .message(1, schemas -> components.path("schemas").forEachEntry(
                        schemas.named(1, ProtobufDocumentV3::schemaOrReference)))
                .message(7, schemes -> components.path("securitySchemes").forEachEntry(
                        schemes.named(1, (scheme, into) -> into.message(1, key -> key.text(1, scheme.path("type"))
                                .text(3, scheme.path("name")).text(4, scheme.path("in")))))));
        return message.bytes();
    }

    private static void pathItem(JsonNode item, ProtobufMessage into) {
        METHODS.entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(method -> {
            JsonNode operation = item.path(method.getKey());
            if (operation.isObject()) {
                into.message(method.getValue(), content -> operation(operation, content));
            }
        });
        parameters(13, item, into);
    }

    private static void operation(JsonNode operation, ProtobufMessage into) {
        operation.path("tags").forEach(tag -> into.text(1, tag));
        into.text(5, operation.path("operationId"));
        parameters(6, operation, into);
        JsonNode body = operation.path("requestBody");
        if (body.isObject()) {
            into.message(7, either -> either.message(1, request -> {
                content(2, body, request);
                request.flag(3, body.path("required"));
            }));
        }
        into.message(8, responses -> operation.path("responses").forEachEntry(responses.named(2,
                (response, either) -> either.message(1, answer -> {
                    answer.text(1, response.path(DESCRIPTION));
                    content(3, response, answer);
                }))));
        into.extensions(13, operation);
    }

    private static void content(int field, JsonNode node, ProtobufMessage into) {
        if (node.path("content").isObject()) {
            into.message(field, types -> node.path("content").forEachEntry(types.named(1,
                    (media, one) -> one.message(1, schema -> schemaOrReference(media.path(SCHEMA), schema)))));
        }
    }

    private static void parameters(int field, JsonNode node, ProtobufMessage into) {
        for (JsonNode parameter : node.path("parameters")) {
            into.message(field, either -> either.message(1, one -> one.text(1, parameter.path("name"))
                    .text(2, parameter.path("in")).text(3, parameter.path(DESCRIPTION))
                    .flag(4, parameter.path("required"))
                    .message(10, schema -> schemaOrReference(parameter.path(SCHEMA), schema))));
        }
    }

    private static void schemaOrReference(JsonNode schema, ProtobufMessage into) {
        if (schema.has("$ref")) {
            into.message(2, reference -> reference.text(1, schema.path("$ref")));
        } else {
            into.message(1, content -> schema(schema, content));
        }
    }

    private static void schema(JsonNode schema, ProtobufMessage into) {
        into.flag(1, schema.path("nullable")).text(9, schema.path("title")).decimal(10, schema.path("multipleOf"))
                .decimal(11, schema.path("maximum")).flag(12, schema.path("exclusiveMaximum"))
                .decimal(13, schema.path("minimum")).flag(14, schema.path("exclusiveMinimum"))
                .integer(15, schema.path("maxLength")).integer(16, schema.path("minLength"))
                .text(17, schema.path("pattern")).integer(18, schema.path("maxItems"))
                .integer(19, schema.path("minItems")).flag(20, schema.path("uniqueItems"))
                .integer(21, schema.path("maxProperties")).integer(22, schema.path("minProperties"));
        schema.path("required").forEach(name -> into.text(23, name));
        schema.path("enum").forEach(value -> into.message(24, any -> any.text(2, value.toString())));
        into.text(25, schema.path("type"));
        schema.path("allOf").forEach(part -> into.message(26, one -> schemaOrReference(part, one)));
        schema.path("oneOf").forEach(part -> into.message(27, one -> schemaOrReference(part, one)));
        schema.path("anyOf").forEach(part -> into.message(28, one -> schemaOrReference(part, one)));
        if (schema.path("not").isObject()) {
            into.message(29, not -> schema(schema.path("not"), not));
        }
        if (schema.path("items").isObject()) {
            into.message(30, items -> items.message(1, one -> schemaOrReference(schema.path("items"), one)));
        }
        if (schema.path("properties").isObject()) {
            into.message(31, properties -> schema.path("properties").forEachEntry(
                    properties.named(1, ProtobufDocumentV3::schemaOrReference)));
        }
        JsonNode more = schema.path("additionalProperties");
        if (more.isObject()) {
            into.message(32, either -> either.message(1, one -> schemaOrReference(more, one)));
        } else if (more.isBoolean()) {
            into.message(32, either -> either.flag(2, more));
        }
        // gnostic's DefaultType cannot represent objects or arrays.
        if (schema.path("default").isValueNode()) {
            JsonNode value = schema.path("default");
            into.message(33, either -> either.decimal(1, value).flag(2, value).text(3, value));
        }
        into.text(34, schema.path(DESCRIPTION)).text(35, schema.path("format"));
        into.extensions(36, schema);
    }
}
