package io.myriad.apiserver.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.schema.Descriptions;
import io.myriad.api.schema.ObjectType;
import io.myriad.api.schema.Resource;
import io.myriad.api.tree.JsonNodes;

/** Writes the operations of a path from the table of operations, in the dialect of OpenAPI v2 or v3. */
final class PathWriter {
    private static final String PARAMETERS = "parameters";

    private final SchemaWriter.Dialect dialect;
    private final JsonNode table;
    private final SchemaWriter schemas;
    private final Function<String, ObjectType> types;
    private final Descriptions descriptions;

    /**
     * @param table the operations table
     * @param schemas writes the types that operations refer to
     * @param types finds a type by its name
     * @param descriptions the descriptions of parameters
     */
    PathWriter(SchemaWriter.Dialect dialect, JsonNode table, SchemaWriter schemas, Function<String, ObjectType> types,
            Descriptions descriptions) {
        this.dialect = dialect;
        this.table = table;
        this.schemas = schemas;
        this.types = types;
        this.descriptions = descriptions;
    }

    /**
     * @param path the path template, with parameters such as {@code {name}}
     * @param methods the table's entry for each HTTP method
     * @param resource the path's resource, or null for discovery paths
     */
    ObjectNode write(String path, JsonNode methods, @Nullable Resource resource) {
        ObjectNode item = JsonNodes.FACTORY.objectNode();
        methods.forEachEntry((method, facts) -> {
            ObjectNode operation = named(facts, OperationName.of(path, method, text(facts, "action"), resource));
            if (dialect == SchemaWriter.Dialect.V2) {
                writeV2(facts, operation);
            } else {
                writeV3(facts, operation);
            }
            item.set(method.toLowerCase(Locale.ROOT), operation);
        });
        ArrayNode parameters = takeCommon(item);
        for (int start = path.indexOf('{'); start >= 0; start = path.indexOf('{', start + 1)) {
            parameters.add(parameter(path.substring(start + 1, path.indexOf('}', start)), "path", "string")
                    .put("required", true));
        }
        if (!parameters.isEmpty()) {
            item.set(PARAMETERS, parameters);
        }
        return item;
    }

    /** Removes the parameters common to all operations of a path, and returns them. */
    private static ArrayNode takeCommon(ObjectNode item) {
        List<ObjectNode> operations = new ArrayList<>();
        item.forEach(operation -> operations.add((ObjectNode) operation));
        ArrayNode common = JsonNodes.FACTORY.arrayNode();
        for (JsonNode parameter : operations.getFirst().path(PARAMETERS)) {
            if (!text(parameter, "in").equals("body") && operations.stream()
                    .allMatch(operation -> operation.path(PARAMETERS).valueStream().anyMatch(parameter::equals))) {
                common.add(parameter);
            }
        }
        for (ObjectNode operation : operations) {
            ArrayNode own = JsonNodes.FACTORY.arrayNode();
            operation.path(PARAMETERS).valueStream()
                    .filter(parameter -> common.valueStream().noneMatch(parameter::equals)).forEach(own::add);
            if (own.isEmpty()) {
                operation.remove(PARAMETERS);
            } else {
                operation.set(PARAMETERS, own);
            }
        }
        return common;
    }

    private ObjectNode parameter(String name, String in, String type) {
        ObjectNode parameter = JsonNodes.FACTORY.objectNode().put("name", name).put("in", in);
        (dialect == SchemaWriter.Dialect.V3 ? parameter.putObject("schema") : parameter).put("type", type)
                .put("uniqueItems", true);
        String description = descriptions.parameter(name);
        return description.isEmpty() ? parameter : parameter.put("description", description);
    }

    private void addQuery(JsonNode facts, ArrayNode parameters) {
        for (JsonNode name : table.path("queries").path(text(facts, "query"))) {
            JsonNode type = table.path(PARAMETERS).path("query").path(name.asString()).path("type");
            parameters.add(parameter(name.asString(), "query", type.stringValue("string")));
        }
    }

    private void writeV2(JsonNode facts, ObjectNode operation) {
        for (String direction : List.of("consumes", "produces")) {
            List<String> media = media(facts, direction);
            if (!media.isEmpty()) {
                media.forEach(operation.putArray(direction)::add);
            }
        }
        operation.putArray("schemes").add("https");
        ArrayNode parameters = operation.putArray(PARAMETERS);
        String body = text(facts, "body");
        if (!body.isEmpty()) {
            ObjectNode parameter = parameters.addObject().put("name", "body").put("in", "body");
            require(facts, parameter);
            parameter.set("schema", schemas.reference(types.apply(body)));
        }
        addQuery(facts, parameters);
        ObjectNode responses = operation.putObject("responses");
        facts.path("responses").forEachEntry((code, type) -> {
            ObjectNode response = responses.putObject(code).put("description", description(code));
            ObjectNode answer = response(type.asString());
            if (answer != null) {
                response.set("schema", answer);
            }
        });
    }

    private void writeV3(JsonNode facts, ObjectNode operation) {
        addQuery(facts, operation.putArray(PARAMETERS));
        String body = text(facts, "body");
        if (!body.isEmpty()) {
            ObjectNode request = operation.putObject("requestBody");
            require(facts, request);
            ObjectNode content = request.putObject("content");
            media(facts, "consumes").forEach(
                    media -> content.putObject(media).set("schema", schemas.reference(types.apply(body))));
        }
        ObjectNode responses = operation.putObject("responses");
        facts.path("responses").forEachEntry((code, type) -> {
            ObjectNode response = responses.putObject(code).put("description", description(code));
            ObjectNode answer = response(type.asString());
            if (answer != null) {
                ObjectNode content = response.putObject("content");
                media(facts, "produces").forEach(media -> content.putObject(media).set("schema", answer));
            }
        });
    }

    private static void require(JsonNode facts, ObjectNode body) {
        if (facts.path("bodyRequired").booleanValue(false)) {
            body.put("required", true);
        }
    }

    /** Returns an operation's media types from the table, without CBOR, which this server does not serve. */
    private List<String> media(JsonNode facts, String direction) {
        return table.path("media").path(text(facts, direction)).valueStream().map(JsonNode::asString)
                .filter(media -> !media.contains("cbor")).toList();
    }

    private static String description(String code) {
        return switch (code) {
            case "200" -> "OK";
            case "201" -> "Created";
            case "202" -> "Accepted";
            case "401" -> "Unauthorized";
            default -> code;
        };
    }

    private @Nullable ObjectNode response(String type) {
        return switch (type) {
            case "none" -> null;
            case "string" -> JsonNodes.FACTORY.objectNode().put("type", "string");
            default -> schemas.reference(types.apply(type));
        };
    }

    private static ObjectNode named(JsonNode facts, OperationName name) {
        ObjectNode operation = JsonNodes.FACTORY.objectNode();
        operation.putArray("tags").add(name.tag());
        operation.put("operationId", name.id());
        String action = text(facts, "action");
        if (!action.isEmpty()) {
            operation.put("x-kubernetes-action", action);
        }
        String named = text(facts, "kind");
        int slash = named.lastIndexOf('/');
        if (slash > 0) {
            GroupVersionKind kind = GroupVersionKind.of(named.substring(0, slash), named.substring(slash + 1));
            operation.putObject("x-kubernetes-group-version-kind").put("group", kind.group()).put("kind", kind.kind())
                    .put("version", kind.version());
        }
        return operation;
    }

    private static String text(JsonNode node, String name) {
        return node.path(name).stringValue("");
    }
}
