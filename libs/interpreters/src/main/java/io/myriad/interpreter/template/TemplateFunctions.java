package io.myriad.interpreter.template;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.tree.JsonNodes;
import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.limit.JsonCost;

/** The functions available in templates: Go's built-ins, some of Sprig's, and KWOK's {@code Quote} and {@code YAML}. */
public final class TemplateFunctions implements GoTemplate.Functions {
    private final Map<String, GoTemplate.Function> functions = new HashMap<>();

    public TemplateFunctions() {
        SprigFunctions.ALL.forEach(this::deep);
        add("or", arguments -> arguments.stream().filter(GoTemplate::isTrue).findFirst()
                .orElseGet(() -> argument(arguments, arguments.size() - 1)));
        add("and", arguments -> arguments.stream().filter(one -> !GoTemplate.isTrue(one)).findFirst()
                .orElseGet(() -> argument(arguments, arguments.size() - 1)));
        add("not", arguments -> BooleanNode.valueOf(!GoTemplate.isTrue(argument(arguments, 0))));
        deep("eq", arguments -> BooleanNode.valueOf(arguments.stream().skip(1)
                .anyMatch(other -> isEqual(argument(arguments, 0), other))));
        deep("ne",
                arguments -> BooleanNode.valueOf(!isEqual(argument(arguments, 0), argument(arguments, 1))));
        deep("lt", arguments -> BooleanNode.valueOf(compare(arguments) < 0));
        deep("le", arguments -> BooleanNode.valueOf(compare(arguments) <= 0));
        deep("gt", arguments -> BooleanNode.valueOf(compare(arguments) > 0));
        deep("ge", arguments -> BooleanNode.valueOf(compare(arguments) >= 0));
        add("len", arguments -> JsonNodes.FACTORY.numberNode(argument(arguments, 0).isString()
                ? argument(arguments, 0).asString().length()
                : argument(arguments, 0).size()));
        add("index", TemplateFunctions::index);
        functions.put("printf", TemplateFunctions::printf);
        deep("dict", TemplateFunctions::dict);
        add("default", arguments -> argument(arguments, GoTemplate.isTrue(argument(arguments, 1)) ? 1 : 0));
        deep("Quote", arguments -> text(quote(argument(arguments, 0))));
        functions.put("YAML", TemplateFunctions::yaml);
    }

    /** Registers a function that does not traverse nested values in its arguments. */
    public void add(String name, Function<List<JsonNode>, JsonNode> function) {
        functions.put(name, (arguments, budget) -> {
            arguments.forEach(argument -> budget.spend(argument.stringValue("").length() / 16));
            return function.apply(arguments);
        });
    }

    /** Registers a function that traverses its arguments completely to compare, copy or retain them. */
    private void deep(String name, Function<List<JsonNode>, JsonNode> function) {
        functions.put(name, (arguments, budget) -> {
            arguments.forEach(argument -> JsonCost.measured(argument, budget));
            JsonNode result = function.apply(arguments);
            budget.allocate(result.stringValue("").length() + 32L * result.size());
            return result;
        });
    }

    @Override
    public GoTemplate.@Nullable Function named(String name) {
        return functions.get(name);
    }

    private static JsonNode text(String text) {
        return StringNode.valueOf(text);
    }

    /** Returns an argument of a call, or a missing node. */
    public static JsonNode argument(List<JsonNode> arguments, int index) {
        return index >= 0 && index < arguments.size() ? arguments.get(index) : MissingNode.getInstance();
    }

    private static boolean isEqual(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue()) == 0
                : one.equals(other);
    }

    private static int compare(List<JsonNode> arguments) {
        JsonNode one = argument(arguments, 0);
        JsonNode other = argument(arguments, 1);
        return one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue())
                : one.asString("").compareTo(other.asString(""));
    }

    private static JsonNode index(List<JsonNode> arguments) {
        JsonNode found = argument(arguments, 0);
        for (JsonNode key : arguments.subList(Math.min(1, arguments.size()), arguments.size())) {
            found = key.isNumber() ? found.path(key.asInt(-1)) : found.path(key.asString(""));
        }
        return found;
    }

    private static JsonNode printf(List<JsonNode> arguments, Budget budget) {
        arguments.forEach(argument -> JsonCost.measured(argument, budget));
        StringBuilder out = new StringBuilder();
        String format = argument(arguments, 0).asString("");
        int next = 1;
        for (int i = 0; i < format.length(); i++) {
            char letter = format.charAt(i);
            if (letter != '%' || i + 1 == format.length()) {
                out.append(letter);
                continue;
            }
            char verb = format.charAt(++i);
            switch (verb) {
                case '%' -> out.append('%');
                case 's', 'd', 'v' -> out.append(GoTemplate.print(argument(arguments, next++)));
                case 'q' -> out.append(quote(argument(arguments, next++)));
                default -> throw new IllegalArgumentException("printf: %" + verb + " is not supported");
            }
        }
        budget.allocate(out.length());
        return text(out.toString());
    }

    private static JsonNode dict(List<JsonNode> arguments) {
        ObjectNode dict = JsonNodes.FACTORY.objectNode();
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
            dict.set(arguments.get(i).asString(""), arguments.get(i + 1));
        }
        return dict;
    }

    /** Implements {@code YAML} by emitting JSON, which is valid YAML. The second argument is the indentation level. */
    private static JsonNode yaml(List<JsonNode> arguments, Budget budget) {
        int depth = argument(arguments, 1).asInt(0);
        budget.allocate(2L * Math.max(0, depth));
        String json = JsonCost.measured(argument(arguments, 0), budget).toString();
        budget.allocate(json.length());
        return text((depth > 0 ? "\n" + "  ".repeat(depth) : "") + json);
    }

    private static String quote(JsonNode value) {
        String text = value.isMissingNode() ? "null" : value.isString() ? value.asString() : value.toString();
        return StringNode.valueOf(text).toString();
    }
}
