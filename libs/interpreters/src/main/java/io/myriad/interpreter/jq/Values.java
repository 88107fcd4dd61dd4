package io.myriad.interpreter.jq;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.JsonCost;

/** The operators of jq. Each charges the budget before it does its work. */
final class Values {
    interface Operator {
        JsonNode apply(JsonNode left, JsonNode right, Budget budget);
    }

    static final Map<String, Operator> OPERATORS = Map.ofEntries(comparison("==", order -> order == 0),
            comparison("!=", order -> order != 0), comparison("<", order -> order < 0),
            comparison("<=", order -> order <= 0), comparison(">", order -> order > 0),
            comparison(">=", order -> order >= 0), Map.entry("+", Values::add), Map.entry("-", Values::subtract),
            Map.entry("*", (left, right, budget) -> number(number(left) * number(right))),
            Map.entry("/", (left, right, budget) -> number(number(left) / divisor(number(right)))),
            Map.entry("%", (left, right, budget) -> number((long) number(left) % divisor((long) number(right)))));

    /** The types in jq's sort order. */
    private static final List<String> TYPES = List.of("null", "boolean", "number", "string", "array", "object");
    /** A double represents all integers up to this value exactly. */
    private static final double EXACT_MAX = 1L << 53;

    private Values() {}

    private static Map.Entry<String, Operator> comparison(String sign, IntPredicate holds) {
        return Map.entry(sign, (left, right, budget) -> BooleanNode.valueOf(holds.test(compare(left, right, budget))));
    }

    static boolean isTrue(JsonNode value) {
        return !value.isNull() && !(value.isBoolean() && !value.booleanValue());
    }

    static String type(JsonNode value) {
        return value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    static QueryException expected(String type, JsonNode found) {
        return new QueryException("expected " + type + " but got " + type(found));
    }

    static double number(JsonNode value) {
        if (!value.isNumber()) {
            throw expected("a number", value);
        }
        return value.numberValue().doubleValue();
    }

    static JsonNode number(double value) {
        if (!Double.isFinite(value)) {
            throw new QueryException("number out of range");
        }
        return value == Math.rint(value) && Math.abs(value) <= EXACT_MAX
                ? JsonNodes.FACTORY.numberNode((long) value)
                : JsonNodes.FACTORY.numberNode(value);
    }

    private static double divisor(double value) {
        if (value == 0) {
            throw new QueryException("division by zero");
        }
        return value;
    }

    /** Returns a string's value, and charges the budget for a copy. */
    static String text(JsonNode value, Budget budget) {
        if (!value.isString()) {
            throw expected("a string", value);
        }
        budget.allocate(value.stringValue().length());
        return value.stringValue();
    }

    /** Returns a string unchanged, and any other value as JSON. */
    static String print(JsonNode value, Budget budget) {
        return value.isString() ? text(value, budget) : json(value, budget);
    }

    static String json(JsonNode value, Budget budget) {
        String json = JsonCost.measured(value, budget).toString();
        budget.allocate(json.length());
        return json;
    }

    /** Returns the elements of an array or the values of an object. */
    static List<JsonNode> elements(JsonNode value, Budget budget) {
        if (!value.isContainer()) {
            throw expected("an array", value);
        }
        budget.allocate(value.size());
        return List.copyOf(value.values());
    }

    static ArrayNode array(List<JsonNode> elements, Budget budget) {
        budget.allocate(2L * elements.size());
        return JsonCost.measured(JsonNodes.FACTORY.arrayNode().addAll(elements), budget);
    }

    static List<JsonNode> keys(JsonNode object, Budget budget) {
        object.propertyNames().forEach(name -> budget.allocate(name.length()));
        return object.propertyNames().stream().sorted().<JsonNode>map(StringNode::valueOf).toList();
    }

    /** Indexes a value. Returns null for a missing key or a value that cannot be indexed. */
    static JsonNode index(JsonNode value, JsonNode key, Budget budget) {
        JsonNode found = null;
        if (key.isString()) {
            budget.spend(key.stringValue().length());
            found = value.get(key.stringValue());
        } else if (key.isNumber()) {
            int index = (int) number(key);
            found = value.get(index < 0 ? value.size() + index : index);
        }
        return found == null ? NullNode.getInstance() : found;
    }

    /** Slices an array or a string. {@code bounds} holds the start and the end, each a number or null. */
    static JsonNode slice(JsonNode value, JsonNode bounds, Budget budget) {
        if (value.isNull()) {
            return value;
        }
        int[] characters = value.isString() ? text(value, budget).codePoints().toArray() : null;
        int length = characters == null ? value.size() : characters.length;
        int from = bound(bounds.path(0), 0, length);
        int to = Math.max(from, bound(bounds.path(1), length, length));
        return characters == null
                ? array(elements(value, budget).subList(from, to), budget)
                : StringNode.valueOf(new String(characters, from, to - from));
    }

    private static int bound(JsonNode bound, int fallback, int length) {
        long index = bound.isNumber() ? (int) number(bound) : fallback;
        return Math.clamp(index < 0 ? length + index : index, 0, length);
    }

    static int compare(JsonNode left, JsonNode right, Budget budget) {
        int byType = Integer.compare(TYPES.indexOf(type(left)), TYPES.indexOf(type(right)));
        budget.spend(TYPES.size());
        if (byType != 0) {
            return byType;
        }
        return switch (left.getNodeType()) {
            case BOOLEAN -> Boolean.compare(left.booleanValue(), right.booleanValue());
            case NUMBER -> Double.compare(number(left), number(right));
            case STRING -> {
                budget.spend(Math.min(left.stringValue().length(), right.stringValue().length()));
                yield left.stringValue().compareTo(right.stringValue());
            }
            case ARRAY -> compare(elements(JsonCost.measured(left, budget), budget), elements(right, budget), budget);
            case OBJECT -> {
                List<JsonNode> keys = keys(JsonCost.measured(left, budget), budget);
                int byKeys = compare(keys, keys(right, budget), budget);
                yield byKeys != 0
                        ? byKeys
                        : compare(keys.stream().map(key -> index(left, key, budget)).toList(),
                                keys.stream().map(key -> index(right, key, budget)).toList(), budget);
            }
            default -> 0;
        };
    }

    private static int compare(List<JsonNode> left, List<JsonNode> right, Budget budget) {
        for (int i = 0; i < Math.min(left.size(), right.size()); i++) {
            int order = compare(left.get(i), right.get(i), budget);
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(left.size(), right.size());
    }

    static JsonNode add(JsonNode left, JsonNode right, Budget budget) {
        if (left.isNull() || right.isNull()) {
            return left.isNull() ? right : left;
        }
        if (left.isString()) {
            return StringNode.valueOf(text(left, budget) + text(right, budget));
        }
        if (left.isArray() && right.isArray()) {
            return array(Stream.concat(elements(left, budget).stream(), elements(right, budget).stream()).toList(),
                    budget);
        }
        if (left instanceof ObjectNode first && right instanceof ObjectNode second) {
            budget.occupy(Budget.bytes(0) * (2L + first.size() + second.size()));
            ObjectNode merged = JsonNodes.FACTORY.objectNode();
            merged.setAll(JsonCost.measured(first, budget));
            return merged.setAll(JsonCost.measured(second, budget));
        }
        return number(number(left) + number(right));
    }

    private static JsonNode subtract(JsonNode left, JsonNode right, Budget budget) {
        if (!left.isArray() || !right.isArray()) {
            return number(number(left) - number(right));
        }
        return array(elements(left, budget).stream()
                .filter(kept -> right.valueStream().noneMatch(removed -> compare(kept, removed, budget) == 0)).toList(),
                budget);
    }

    /** Implements jq's {@code contains}. The caller has already checked the nesting depth. */
    static boolean contains(JsonNode whole, JsonNode part, Budget budget) {
        budget.spend(1);
        if (whole.isString() && part.isString()) {
            return indexOf(text(whole, budget), text(part, budget), 0, budget) >= 0;
        }
        if (whole.isArray() && part.isArray()) {
            return part.valueStream()
                    .allMatch(wanted -> whole.valueStream().anyMatch(element -> contains(element, wanted, budget)));
        }
        if (whole.isObject() && part.isObject()) {
            return part.propertyStream().allMatch(
                    field -> whole.has(field.getKey())
                            && contains(whole.get(field.getKey()), field.getValue(), budget));
        }
        return compare(whole, part, budget) == 0;
    }

    /** {@link String#indexOf} takes quadratic time at worst, so each position is charged. */
    static int indexOf(String text, String part, int from, Budget budget) {
        for (int at = from; at + part.length() <= text.length(); at++) {
            budget.spend(1 + part.length() / 16L);
            if (text.startsWith(part, at)) {
                return at;
            }
        }
        return -1;
    }
}
