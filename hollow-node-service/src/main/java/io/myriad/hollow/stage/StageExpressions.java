package io.myriad.hollow.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

import tools.jackson.databind.JsonNode;

import io.myriad.cel.ObjectExpression;
import io.myriad.hollow.model.KnownFields;
import io.myriad.interpreter.jq.JsonQuery;

/**
 * Parses the selector of a Stage and its other jq and CEL expressions. Errors are {@link IllegalArgumentException}s
 * that start with the path of the field.
 */
final class StageExpressions {
    private StageExpressions() {}

    /** Parses a field such as {@code durationFrom} into a function that returns an object's own values. */
    static Function<JsonNode, List<JsonNode>> value(JsonNode from, String at) {
        KnownFields.require(from, at, "expressionFrom", "jq", "cel");
        if (from.has("cel")) {
            return cel(from.path("cel"), at + ".cel").andThen(List::of);
        }
        return jq(from.path("expressionFrom").asString(from.path("jq").path("expression").asString("")), at)::apply;
    }

    private static JsonQuery jq(String text, String at) {
        try {
            return JsonQuery.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at + ": " + e.getMessage(), e);
        }
    }

    private static Function<JsonNode, JsonNode> cel(JsonNode cel, String at) {
        KnownFields.require(cel, at, "expression");
        ObjectExpression expression;
        try {
            expression = ObjectExpression.compile(cel.path("expression").asString(""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(at + ".expression: " + e.getMessage(), e);
        }
        return object -> {
            try {
                return expression.evaluate(object);
            } catch (IllegalStateException e) {
                throw new IllegalArgumentException(at + ".expression: " + e.getMessage(), e);
            }
        };
    }

    /** As in KWOK, a stage without a selector selects nothing. */
    static Stage.Selector selector(JsonNode selector) {
        if (selector.isMissingNode() || selector.isNull()) {
            return new Stage.Selector(List.of(object -> false), List.of());
        }
        KnownFields.require(selector, "spec.selector", "matchLabels", "matchAnnotations", "matchExpressions");
        List<Predicate<JsonNode>> scope = new ArrayList<>();
        List<Predicate<JsonNode>> state = new ArrayList<>();
        for (String field : List.of("labels", "annotations")) {
            String match = field.equals("labels") ? "matchLabels" : "matchAnnotations";
            selector.path(match).forEachEntry((key, value) -> scope.add(object -> value.asString("")
                    .equals(object.path("metadata").path(field).path(key).stringValue(null))));
        }
        int index = 0;
        for (JsonNode expression : selector.path("matchExpressions")) {
            (mentionsStatus(expression) ? state : scope)
                    .add(requirement(expression, "spec.selector.matchExpressions[" + index++ + "]"));
        }
        return new Stage.Selector(List.copyOf(scope), List.copyOf(state));
    }

    private static boolean mentionsStatus(JsonNode expression) {
        return List
                .of(expression.path("key"), expression.path("jq").path("key"),
                        expression.path("cel").path("expression"))
                .stream().anyMatch(text -> text.asString("").contains(".status"));
    }

    private static Predicate<JsonNode> requirement(JsonNode expression, String at) {
        KnownFields.require(expression, at, "key", "operator", "values", "jq", "cel");
        if (expression.has("cel")) {
            Function<JsonNode, JsonNode> cel = cel(expression.path("cel"), at + ".cel");
            return object -> cel.apply(object).booleanValue(false);
        }
        JsonNode requirement = expression.has("jq") ? expression.path("jq") : expression;
        JsonQuery key = jq(requirement.path("key").asString(""), at + ".key");
        List<String> values = requirement.path("values").valueStream().map(value -> value.asString("")).toList();
        Predicate<JsonNode> isIn = object -> key.apply(object).stream()
                .anyMatch(found -> values.contains(found.asString("")));
        Predicate<JsonNode> exists = object -> !key.apply(object).isEmpty();
        String operator = requirement.path("operator").asString("");
        return switch (operator) {
            case "In" -> isIn;
            case "NotIn" -> isIn.negate();
            case "Exists" -> exists;
            case "DoesNotExist" -> exists.negate();
            default -> throw new IllegalArgumentException(
                    at + ".operator: must be In, NotIn, Exists or DoesNotExist, not \"" + operator + "\"");
        };
    }
}
