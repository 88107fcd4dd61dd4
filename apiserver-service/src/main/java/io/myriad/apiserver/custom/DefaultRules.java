package io.myriad.apiserver.custom;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.FieldError;
import io.myriad.api.StatusException;
import io.myriad.api.custom.EmbeddedObjects;
import io.myriad.api.custom.Pruning;
import io.myriad.api.custom.SchemaValidator;
import io.myriad.api.custom.Structural;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.value.JsonValues;
import io.myriad.cel.validation.CelEngine;
import io.myriad.cel.validation.RuleEvaluator;

/**
 * Validates the defaults in a schema: each must be valid for its own schema, including CEL rules, and defaults in
 * metadata must be valid metadata.
 */
final class DefaultRules {
    private static final JsonNodeFactory NODES = JsonNodes.FACTORY;

    private final CelEngine engine;
    private final List<FieldError> errors = new ArrayList<>();

    DefaultRules(CelEngine engine) {
        this.engine = engine;
    }

    /** @param schema the root schema of a version */
    List<FieldError> check(Structural schema, String path) {
        check(schema, path, false, DefaultRules::typed);
        return errors;
    }

    /** @param surroundings wraps a value of this schema in a minimal API object, at the schema's position */
    private void check(Structural schema, String path, boolean inMetadata, UnaryOperator<JsonNode> surroundings) {
        UnaryOperator<JsonNode> around = schema.embedded() ? DefaultRules::typed : surroundings;
        boolean metadata = inMetadata && !schema.embedded();
        JsonNode standard = schema.defaultValue();
        if (standard != null) {
            errors.addAll(check(standard, schema, path + ".default", metadata ? around : null));
        }
        Structural items = schema.items();
        if (items != null) {
            check(items, path + ".items", metadata, element -> around.apply(NODES.arrayNode().add(element)));
        }
        // Defaults under additionalProperties are not validated, as upstream.
        schema.properties().forEach((name, property) -> check(property, path + ".properties[" + name + "]",
                metadata || schema.embedded() && Structural.isMeta(name),
                value -> around.apply(NODES.objectNode().set(name, value))));
    }

    /** Adds a dummy {@code apiVersion} and {@code kind} to these fields. */
    private static JsonNode typed(JsonNode fields) {
        ObjectNode object = NODES.objectNode().put("apiVersion", "validation/v1").put("kind", "Validation");
        return fields instanceof ObjectNode present ? object.setAll(present) : object;
    }

    private List<FieldError> check(JsonNode value, Structural schema, String path,
            @Nullable UnaryOperator<JsonNode> metadata) {
        List<FieldError> found = new ArrayList<>();
        if (metadata == null) {
            JsonNode pruned = value.deepCopy();
            Pruning.prune(pruned, schema, null);
            if (!JsonValues.equal(pruned, value)) {
                found.add(FieldError.invalid(path, value, "must not have unknown fields"));
            }
        }
        List<FieldError> wrong = metadata == null
                ? objects(value, schema, path)
                : metadata(value, metadata.apply(value.deepCopy()), path);
        if (wrong.isEmpty()) {
            wrong = SchemaValidator.of(schema.source()).check(value, path);
        }
        if (wrong.isEmpty() && schema.hasRules()) {
            wrong = rules(value, schema, path);
        }
        found.addAll(wrong);
        return found;
    }

    private static List<FieldError> objects(JsonNode value, Structural schema, String path) {
        JsonNode formed = value.deepCopy();
        try {
            EmbeddedObjects.coerce(formed, schema, null);
        } catch (StatusException e) {
            return List.of(FieldError.invalid(path, value, e.status().message()));
        }
        return EmbeddedRules.check(formed, schema, path);
    }

    private static List<FieldError> metadata(JsonNode value, JsonNode object, String path) {
        String problem;
        try {
            EmbeddedObjects.coerce(object, Structural.of(NODES.objectNode()).asResource(), null);
            List<String> problems = EmbeddedRules.checkObject((ObjectNode) object, "").stream()
                    .map(error -> error.field() + ": " + error.detail()).toList();
            problem = problems.size() == 1 ? problems.getFirst() : problems.isEmpty() ? "" : problems.toString();
        } catch (StatusException e) {
            problem = e.status().message();
        }
        return problem.isEmpty()
                ? List.of()
                : List.of(FieldError.invalid(path, value, "must result in valid metadata: " + problem));
    }

    /** Evaluates CEL rules on a default, both as a create and as an update that leaves it unchanged. */
    private List<FieldError> rules(JsonNode value, Structural schema, String path) {
        ObjectNode holder = NODES.objectNode().put("type", "object");
        holder.putObject("properties").set("default", schema.source());
        RuleEvaluator evaluator = engine.evaluator(Structural.of(holder));
        ObjectNode object = NODES.objectNode();
        object.set("default", value);
        Set<FieldError> violated = new LinkedHashSet<>(evaluator.check(object, null));
        violated.addAll(evaluator.check(object, object));
        String parent = path.substring(0, path.length() - "default".length());
        return violated.stream().map(error -> new FieldError(error.type(), parent + error.field(), error.detail()))
                .toList();
    }
}
