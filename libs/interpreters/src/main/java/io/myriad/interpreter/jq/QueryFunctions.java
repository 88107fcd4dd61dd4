package io.myriad.interpreter.jq;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.regex.RegexSession;
import io.myriad.api.tree.JsonNodes;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.JsonCost;

/** The supported built-in functions of jq. */
final class QueryFunctions {
    /** Emits the elements of an array or the values of an object, and nothing for other values. */
    static final Filter ITERATE = (input, scope, out) -> input.forEach(out);
    static final Filter EMPTY = (input, scope, out) -> {};
    static final Filter TRUE = Filter.constant(BooleanNode.TRUE);
    static final Filter FALSE = Filter.constant(BooleanNode.FALSE);
    /** A regular expression step costs less than a jq step. */
    private static final int REGEX_STEPS_PER_WORK = 10;
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?([eE][-+]?[0-9]{1,3})?");

    /** A function without arguments, which depends only on its input. */
    private interface Unary {
        JsonNode apply(JsonNode input, Budget budget);
    }

    /** The functions by name and arity, such as {@code select/1}. */
    private static final Map<String, Function<List<Filter>, Filter>> TABLE = new HashMap<>();

    static {
        addGeneral();
        addForCollections();
        addForStrings();
    }

    private QueryFunctions() {}

    /** Returns the filter for a function call, or null if there is no such function. */
    static @Nullable Filter call(String name, List<Filter> arguments) {
        Function<List<Filter>, Filter> function = TABLE.get(name + "/" + arguments.size());
        return function == null ? null : function.apply(arguments);
    }

    private static void unary(String name, Unary function) {
        TABLE.put(name + "/0", arguments -> (input, scope, out) -> out.accept(function.apply(input, scope.budget())));
    }

    /** Registers a function of the input and one argument. */
    private static void binary(String name, Values.Operator function) {
        TABLE.put(name + "/1", arguments -> Filter.IDENTITY.combine(arguments.getFirst(), function));
    }

    private static void addGeneral() {
        TABLE.put("empty/0", arguments -> EMPTY);
        TABLE.put("not/0", arguments -> Filter.IDENTITY.choose(FALSE, TRUE));
        TABLE.put("select/1", arguments -> arguments.getFirst().choose(Filter.IDENTITY, EMPTY));
        TABLE.put("values/0", arguments -> (input, scope, out) -> {
            if (!input.isNull()) {
                out.accept(input);
            }
        });
        TABLE.put("recurse/0",
                arguments -> (input, scope, out) -> recurse(JsonCost.measured(input, scope.budget()), out));
        TABLE.put("first/1",
                arguments -> (input, scope, out) -> arguments.getFirst().all(input, scope).stream().limit(1)
                        .forEach(out));
        unary("type", (input, budget) -> StringNode.valueOf(Values.type(input)));
        unary("length", QueryFunctions::length);
        unary("floor", (input, budget) -> Values.number(Math.floor(Values.number(input))));
        unary("tostring", (input, budget) -> StringNode.valueOf(Values.print(input, budget)));
        unary("tojson", (input, budget) -> StringNode.valueOf(Values.json(input, budget)));
        unary("tonumber", QueryFunctions::toNumber);
        binary("contains", (whole, part, budget) -> BooleanNode
                .valueOf(Values.contains(whole, JsonCost.measured(part, budget), budget)));
    }

    private static void addForCollections() {
        TABLE.put("map/1", arguments -> ITERATE.pipe(arguments.getFirst()).collect());
        for (boolean every : new boolean[]{false, true}) {
            String name = every ? "all" : "any";
            TABLE.put(name + "/0", arguments -> quantify(ITERATE, every));
            TABLE.put(name + "/1", arguments -> quantify(ITERATE.pipe(arguments.getFirst()), every));
            TABLE.put(name + "/2", arguments -> quantify(arguments.getFirst().pipe(arguments.getLast()), every));
        }
        TABLE.put("IN/1", arguments -> quantify(Filter.IDENTITY.combine(arguments.getFirst(),
                (left, right, budget) -> BooleanNode.valueOf(Values.compare(left, right, budget) == 0)), false));
        binary("has", (input, key, budget) -> BooleanNode
                .valueOf(key.isString() ? input.has(Values.text(key, budget)) : input.has((int) Values.number(key))));
        unary("keys", (input, budget) -> Values.array(keys(input, budget), budget));
        unary("to_entries", (input, budget) -> Values.array(keys(input, budget).stream().map(key -> {
            budget.occupy(Budget.bytes(0) * 4);
            return (JsonNode) JsonNodes.FACTORY.objectNode().set("key", key)
                    .set("value", Values.index(input, key, budget));
        }).toList(), budget));
        unary("first", (input, budget) -> Values.index(input, Values.number(0), budget));
        unary("last", (input, budget) -> Values.index(input, Values.number(-1), budget));
        unary("add", (input, budget) -> Values.elements(input, budget).stream().reduce(NullNode.getInstance(),
                (sum, next) -> Values.add(sum, next, budget)));
        unary("sort", (input, budget) -> Values.array(sorted(input, budget), budget));
        unary("min", (input, budget) -> sorted(input, budget).stream().findFirst().orElse(NullNode.getInstance()));
        unary("max", (input, budget) -> sorted(input, budget).reversed().stream().findFirst()
                .orElse(NullNode.getInstance()));
        unary("unique", (input, budget) -> {
            TreeSet<JsonNode> distinct = new TreeSet<>((left, right) -> Values.compare(left, right, budget));
            distinct.addAll(Values.elements(input, budget));
            return Values.array(List.copyOf(distinct), budget);
        });
    }

    private static void addForStrings() {
        binary("startswith", (input, prefix, budget) -> BooleanNode
                .valueOf(Values.text(input, budget).startsWith(Values.text(prefix, budget))));
        binary("endswith", (input, suffix, budget) -> BooleanNode
                .valueOf(Values.text(input, budget).endsWith(Values.text(suffix, budget))));
        binary("ltrimstr", (input, prefix, budget) -> trim(input, prefix, true, budget));
        binary("rtrimstr", (input, suffix, budget) -> trim(input, suffix, false, budget));
        binary("test", QueryFunctions::test);
        binary("split", QueryFunctions::split);
        binary("join", (input, separator, budget) -> StringNode.valueOf(Values.elements(input, budget).stream()
                .map(element -> {
                    budget.allocate(separator.asString("").length());
                    return element.isNull() ? "" : Values.print(element, budget);
                }).collect(Collectors.joining(Values.text(separator, budget)))));
        unary("ascii_downcase", (input, budget) -> shift(Values.text(input, budget), 'A', 'a'));
        unary("ascii_upcase", (input, budget) -> shift(Values.text(input, budget), 'a', 'A'));
    }

    private static void recurse(JsonNode value, Consumer<JsonNode> out) {
        out.accept(value);
        value.forEach(child -> recurse(child, out));
    }

    private static Filter quantify(Filter conditions, boolean every) {
        return (input, scope, out) -> {
            Stream<JsonNode> results = conditions.all(input, scope).stream();
            out.accept(
                    BooleanNode.valueOf(every ? results.allMatch(Values::isTrue) : results.anyMatch(Values::isTrue)));
        };
    }

    private static JsonNode length(JsonNode input, Budget budget) {
        if (input.isString()) {
            return Values.number((double) Values.text(input, budget).codePoints().count());
        }
        return Values.number(input.isContainer() || input.isNull() ? input.size() : Math.abs(Values.number(input)));
    }

    private static JsonNode toNumber(JsonNode input, Budget budget) {
        if (input.isNumber()) {
            return input;
        }
        String text = Values.text(input, budget);
        if (!NUMBER.matcher(text).matches()) {
            throw new QueryException("not a number");
        }
        return Values.number(Double.parseDouble(text));
    }

    private static List<JsonNode> keys(JsonNode input, Budget budget) {
        return input.isObject()
                ? Values.keys(input, budget)
                : IntStream.range(0, Values.elements(input, budget).size()).mapToObj(Values::number).toList();
    }

    private static List<JsonNode> sorted(JsonNode input, Budget budget) {
        return Values.elements(input, budget).stream().sorted((left, right) -> Values.compare(left, right, budget))
                .toList();
    }

    private static JsonNode trim(JsonNode input, JsonNode part, boolean atStart, Budget budget) {
        if (!input.isString() || !part.isString()) {
            return input;
        }
        String text = Values.text(input, budget);
        int rest = text.length() - part.stringValue().length();
        if (!text.startsWith(part.stringValue(), atStart ? 0 : rest)) {
            return input;
        }
        return StringNode.valueOf(atStart ? text.substring(text.length() - rest) : text.substring(0, rest));
    }

    private static JsonNode test(JsonNode input, JsonNode pattern, Budget budget) {
        RegexSession regexes = new RegexSession(steps -> budget.spend(Math.ceilDiv(steps, REGEX_STEPS_PER_WORK)));
        try {
            return BooleanNode
                    .valueOf(regexes.matcher(Values.text(pattern, budget), Values.text(input, budget)).find());
        } catch (IllegalArgumentException e) {
            throw new QueryException(String.valueOf(e.getMessage()));
        }
    }

    private static JsonNode split(JsonNode input, JsonNode separator, Budget budget) {
        String text = Values.text(input, budget);
        String between = Values.text(separator, budget);
        List<JsonNode> parts = new ArrayList<>();
        int from = 0;
        while (from < text.length() + Math.min(1, between.length()) && !text.isEmpty()) {
            int end = between.isEmpty()
                    ? text.offsetByCodePoints(from, 1)
                    : Values.indexOf(text, between, from, budget);
            budget.allocate(0);
            parts.add(StringNode.valueOf(text.substring(from, end < 0 ? text.length() : end)));
            from = end < 0 ? Integer.MAX_VALUE : end + between.length();
        }
        return Values.array(parts, budget);
    }

    /** Changes the case of the ASCII letters. */
    private static JsonNode shift(String text, char from, char to) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] >= from && characters[i] <= from + 'z' - 'a') {
                characters[i] = (char) (characters[i] - from + to);
            }
        }
        return StringNode.valueOf(new String(characters));
    }
}
