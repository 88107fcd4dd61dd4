package io.myriad.apiserver.openapi;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.Descriptions;
import io.myriad.api.schema.Field;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Shape;
import io.myriad.api.tree.JsonNodes;

/** Writes types as JSON schemas for OpenAPI v2 or v3. Referenced types are included transitively. */
final class SchemaWriter {
    /** The OpenAPI versions, which differ in the location of definitions and in references with sibling keywords. */
    enum Dialect {
        V2("#/definitions/"), V3("#/components/schemas/");

        private final String prefix;

        Dialect(String prefix) {
            this.prefix = prefix;
        }
    }

    private final Dialect dialect;
    private final Map<String, List<GroupVersionKind>> kindsOfTypes;
    private final JsonNode extensions;
    private final Descriptions descriptions;
    private final Map<String, ObjectNode> written = new TreeMap<>();
    private final Deque<ObjectType> pending = new ArrayDeque<>();
    private final Map<String, CustomDocument> custom;

    /**
     * @param kindsOfTypes the group version kinds of each type, by type name
     * @param custom the custom resources, by the names of their object and list types
     * @param extensions additional keywords, by {@code TYPE} and {@code TYPE/FIELD}
     * @param descriptions the descriptions of types and fields
     */
    SchemaWriter(Dialect dialect, Map<String, List<GroupVersionKind>> kindsOfTypes,
            Map<String, CustomDocument> custom, JsonNode extensions, Descriptions descriptions) {
        this.extensions = extensions;
        this.descriptions = descriptions;
        this.dialect = dialect;
        this.kindsOfTypes = kindsOfTypes;
        this.custom = custom;
    }

    /** Returns a reference to a type, whose definition will be part of the result. */
    ObjectNode reference(ObjectType type) {
        if (!written.containsKey(type.name())) {
            written.put(type.name(), JsonNodes.FACTORY.objectNode());
            pending.add(type);
        }
        return JsonNodes.FACTORY.objectNode().put("$ref", dialect.prefix + type.name());
    }

    /** Returns the definitions of all referenced types, by name. */
    ObjectNode definitions() {
        for (ObjectType type = pending.poll(); type != null; type = pending.poll()) {
            written.put(type.name(), definition(type));
        }
        ObjectNode result = JsonNodes.FACTORY.objectNode();
        written.forEach(result::set);
        return result;
    }

    private ObjectNode definition(ObjectType type) {
        CustomDocument document = custom.get(type.name());
        if (document != null) {
            return document.definition(type.name(), dialect, this);
        }
        ObjectNode schema = described(JsonNodes.FACTORY.objectNode(), descriptions.type(type.name()));
        switch (type.form()) {
            case OBJECT -> objectSchema(type, schema);
            case TIME -> schema.put("type", "string").put("format", "date-time");
            case MICRO_TIME -> schema.put("type", "string").put("format", "date-time");
            case DURATION -> schema.put("type", "string");
            case QUANTITY -> oneOf(schema, "string", "number");
            case INT_OR_STRING -> oneOf(schema.put("format", "int-or-string"), "integer", "string");
            case WRAPPED_LIST -> schema.put("type", "array").putObject("items").put("type", "string");
            case RAW_OBJECT, PATCH_BODY -> schema.put("type", "object");
            case RAW_JSON -> {
                if (type.name().endsWith("FieldsV1")) {
                    schema.put("type", "object");
                }
            }
            case SCHEMA_OR_ARRAY, SCHEMA_OR_BOOL, SCHEMA_OR_STRING_ARRAY -> {}
        }
        return schema;
    }

    private void oneOf(ObjectNode schema, String first, String second) {
        if (dialect == Dialect.V2) {
            schema.put("type", "string");
        } else {
            ArrayNode choices = schema.putArray("oneOf");
            choices.addObject().put("type", first);
            choices.addObject().put("type", second);
        }
    }

    private void objectSchema(ObjectType type, ObjectNode schema) {
        schema.put("type", "object");
        ObjectNode properties = JsonNodes.FACTORY.objectNode();
        ArrayNode required = JsonNodes.FACTORY.arrayNode();
        if (type.typeMeta()) {
            properties.set("apiVersion", typeMeta("apiVersion"));
            properties.set("kind", typeMeta("kind"));
        }
        for (Field field : type.fields()) {
            properties.set(field.name(), field(type, field));
            if (field.required()) {
                required.add(field.name());
            }
        }
        if (!properties.isEmpty()) {
            schema.set("properties", properties);
        }
        if (!required.isEmpty()) {
            schema.set("required", required);
        }
        if (type.atomic()) {
            schema.put("x-kubernetes-map-type", "atomic");
        }
        extensions.path(type.name()).forEachEntry(schema::set);
        List<GroupVersionKind> kinds = kindsOfTypes.getOrDefault(type.name(), List.of());
        if (!kinds.isEmpty()) {
            ArrayNode list = schema.putArray("x-kubernetes-group-version-kind");
            kinds.forEach(kind -> list.addObject().put("group", kind.group()).put("kind", kind.kind()).put("version",
                    kind.version()));
        }
    }

    /** Returns the schema of {@code apiVersion} or {@code kind}. */
    ObjectNode typeMeta(String name) {
        return described(JsonNodes.FACTORY.objectNode().put("type", "string"), descriptions.ofAllKinds(name));
    }

    private static ObjectNode described(ObjectNode schema, String sentence) {
        return sentence.isEmpty() ? schema : schema.put("description", sentence);
    }

    /** Returns the field {@code metadata} of custom resources. */
    ObjectNode metadata(ObjectType type) {
        return described(extensible(reference(type)), descriptions.ofAllKinds("metadata"));
    }

    /** Returns a schema that can take more keywords: in v3 a {@code $ref} allows no siblings, so it is wrapped. */
    private ObjectNode extensible(ObjectNode schema) {
        if (dialect == Dialect.V2 || !schema.has("$ref")) {
            return schema;
        }
        ObjectNode wrapped = JsonNodes.FACTORY.objectNode();
        wrapped.putArray("allOf").add(schema);
        return wrapped;
    }

    private ObjectNode field(ObjectType type, Field field) {
        ObjectNode schema = described(extensible(shape(field.shape())), descriptions.field(type, field.name()));
        if (dialect == Dialect.V3 && field.defaultValue() != null) {
            schema.set("default", field.defaultValue());
        }
        // The items of a List kind have no list type, because lists are never merged.
        if (field.shape() instanceof Shape.ListOf list && !(type.typeMeta() && field.name().equals("items"))) {
            schema.put("x-kubernetes-list-type", switch (list.semantics()) {
                case ATOMIC -> "atomic";
                case SET -> "set";
                case MAP -> "map";
            });
            if (!list.mapKeys().isEmpty()) {
                ArrayNode keys = schema.putArray("x-kubernetes-list-map-keys");
                list.mapKeys().forEach(keys::add);
            }
        }
        if (!field.patchStrategy().isEmpty()) {
            schema.put("x-kubernetes-patch-strategy",
                    String.join(",", field.patchStrategy().stream().map(strategy -> switch (strategy) {
                        case MERGE -> "merge";
                        case REPLACE -> "replace";
                        case RETAIN_KEYS -> "retainKeys";
                    }).toList()));
        }
        String mergeKey = field.patchMergeKey();
        if (mergeKey != null) {
            schema.put("x-kubernetes-patch-merge-key", mergeKey);
        }
        extensions.path(type.name() + "/" + field.name()).forEachEntry(schema::set);
        return schema;
    }

    private ObjectNode shape(Shape shape) {
        ObjectNode schema = JsonNodes.FACTORY.objectNode();
        return switch (shape) {
            case Shape.Scalar scalar -> scalar(schema, scalar);
            case Shape.Structure structure -> reference(structure.type());
            case Shape.ListOf list -> {
                schema.put("type", "array").set("items", shape(list.element()));
                yield schema;
            }
            case Shape.MapOf map -> {
                schema.put("type", "object").set("additionalProperties", shape(map.value()));
                if (map.atomic()) {
                    schema.put("x-kubernetes-map-type", "atomic");
                }
                yield schema;
            }
            case Shape.Any any -> schema;
        };
    }

    private static ObjectNode scalar(ObjectNode schema, Shape.Scalar scalar) {
        switch (scalar.kind()) {
            case STRING -> schema.put("type", "string");
            case INT32 -> schema.put("type", "integer").put("format", "int32");
            case INT64 -> schema.put("type", "integer").put("format", "int64");
            case DOUBLE -> schema.put("type", "number").put("format", "double");
            case BOOLEAN -> schema.put("type", "boolean");
            case BYTES -> schema.put("type", "string").put("format", "byte");
        }
        if (!scalar.enumValues().isEmpty()) {
            ArrayNode values = schema.putArray("enum");
            scalar.enumValues().forEach(values::add);
        }
        return schema;
    }
}
