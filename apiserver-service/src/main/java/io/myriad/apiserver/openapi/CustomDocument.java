package io.myriad.apiserver.openapi;

import java.util.List;
import java.util.Set;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;

/**
 * The OpenAPI definitions and operations of one version of a custom resource.
 *
 * @param resource the resource
 * @param listKind the kind of its lists
 * @param schema the schema from the CRD
 * @param selectableFields the paths of the selectable fields, without the leading dot
 */
record CustomDocument(Resource resource, String listKind, JsonNode schema, List<String> selectableFields) {
    private static final String OBJECT_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";
    private static final String LIST_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta";
    private static final String PRESERVE = "x-kubernetes-preserve-unknown-fields";
    private static final String PROPERTIES = "properties";
    private static final String ITEMS = "items";
    private static final String REQUIRED = "required";
    private static final Set<String> UNKNOWN_TO_V2 = Set.of("oneOf", "anyOf", "allOf", "not", "nullable");

    String typeName() {
        return resource.type().name();
    }

    String listTypeName() {
        return typeName() + "List";
    }

    ObjectType type(String name) {
        return name.equals(typeName()) ? resource.type() : new ObjectType(name);
    }

    /** Returns a string that changes whenever the generated documents do, as input for ETags. */
    String identity() {
        return resource.name() + resource.verbs().toString() + resource.subresources() + listKind + schema
                + selectableFields;
    }

    /** Adds the operations to the table of operations. */
    void addOperations(ObjectNode table) {
        CustomOperations.add(resource, table);
    }

    /** Returns the schema of the resource's objects, or of their lists. */
    ObjectNode definition(String name, SchemaWriter.Dialect dialect, SchemaWriter writer) {
        ObjectNode result;
        GroupVersionKind kind = resource.kind();
        if (name.equals(typeName())) {
            result = object(dialect, writer);
        } else {
            kind = new GroupVersionKind(kind.group(), kind.version(), listKind);
            result = list(writer);
        }
        result.putArray("x-kubernetes-group-version-kind").addObject().put("group", kind.group())
                .put("kind", kind.kind()).put("version", kind.version());
        if (dialect == SchemaWriter.Dialect.V3 && !selectableFields.isEmpty()) {
            ArrayNode fields = result.putArray("x-kubernetes-selectable-fields");
            selectableFields.forEach(field -> fields.addObject().put("fieldPath", field));
        }
        return result;
    }

    private ObjectNode object(SchemaWriter.Dialect dialect, SchemaWriter writer) {
        boolean v2 = dialect == SchemaWriter.Dialect.V2;
        if (!schema.isObject() || v2 && schema.path(PRESERVE).booleanValue(false)) {
            // Publish no properties: if there were any, kubectl would reject all other fields.
            return JsonNodes.FACTORY.objectNode().put("type", "object");
        }
        ObjectNode result = (ObjectNode) (v2 ? toV2(schema) : schema.deepCopy());
        describeEmbedded(result, v2, writer);
        if (result.path("type").stringValue("").isEmpty()) {
            result.put("type", "object");
        }
        addMeta(result.withObjectProperty(PROPERTIES), OBJECT_META, writer);
        return result;
    }

    private static void addMeta(ObjectNode properties, String metadata, SchemaWriter writer) {
        properties.set("apiVersion", writer.typeMeta("apiVersion"));
        properties.set("kind", writer.typeMeta("kind"));
        properties.set("metadata", writer.metadata(Schema.builtin().type(metadata)));
    }

    /** Adds {@code apiVersion}, {@code kind} and {@code metadata} to the schemas of embedded resources. */
    private static void describeEmbedded(ObjectNode node, boolean v2, SchemaWriter writer) {
        node.path(PROPERTIES).forEach(property -> describeBelow(property, v2, writer));
        describeBelow(node.path(ITEMS), v2, writer);
        describeBelow(node.path("additionalProperties"), v2, writer);
        if (node.path("x-kubernetes-embedded-resource").booleanValue(false)
                && !(v2 && node.path(PRESERVE).booleanValue(false))) {
            addMeta(node.withObjectProperty(PROPERTIES), OBJECT_META, writer);
            ArrayNode required = node.withArrayProperty(REQUIRED);
            for (String field : List.of("kind", "apiVersion")) {
                if (required.valueStream().noneMatch(name -> name.stringValue("").equals(field))) {
                    required.add(field);
                }
            }
        }
    }

    private static void describeBelow(JsonNode node, boolean v2, SchemaWriter writer) {
        if (node instanceof ObjectNode object) {
            describeEmbedded(object, v2, writer);
        }
    }

    private ObjectNode list(SchemaWriter writer) {
        ObjectNode list = JsonNodes.FACTORY.objectNode().put("type", "object");
        ObjectNode properties = list.putObject(PROPERTIES);
        addMeta(properties, LIST_META, writer);
        properties.putObject(ITEMS).put("type", "array").set(ITEMS, writer.reference(resource.type()));
        list.putArray(REQUIRED).add(ITEMS);
        return list;
    }

    /** Converts a schema to OpenAPI v2, which lacks some keywords and whose clients reject unspecified properties. */
    private static JsonNode toV2(JsonNode schema) {
        ObjectNode result = JsonNodes.FACTORY.objectNode();
        boolean nullable = schema.path("nullable").booleanValue(false);
        boolean preserves = schema.path(PRESERVE).booleanValue(false);
        boolean open = preserves || nullable;
        String type = schema.path("type").stringValue("");
        boolean untyped = nullable || preserves && type.equals("object")
                || type.equals("array") && (open || !schema.has(ITEMS));
        schema.forEachEntry((name, value) -> {
            switch (name) {
                case PROPERTIES -> {
                    if (!open) {
                        ObjectNode properties = result.putObject(PROPERTIES);
                        value.forEachEntry((field, property) -> properties.set(field, toV2(property)));
                    }
                }
                case ITEMS -> {
                    if (!open) {
                        result.set(name, toV2(value));
                    }
                }
                case "additionalProperties" -> result.set(name, value.isObject() ? toV2(value) : value);
                case REQUIRED -> requireNotNull(value, schema.path(PROPERTIES), result);
                case "type" -> {
                    if (!untyped) {
                        result.set(name, value);
                    }
                }
                default -> {
                    if (!UNKNOWN_TO_V2.contains(name)) {
                        result.set(name, value);
                    }
                }
            }
        });
        return result;
    }

    /** Omits nullable fields from {@code required}, because v2 cannot express nullable. */
    private static void requireNotNull(JsonNode names, JsonNode properties, ObjectNode into) {
        List<JsonNode> left = names.valueStream()
                .filter(name -> !properties.path(name.asString()).path("nullable").booleanValue(false)).toList();
        if (!left.isEmpty()) {
            into.putArray(REQUIRED).addAll(left);
        }
    }
}
