package io.myriad.interpreter.template;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.UnaryOperator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.StringNode;

import io.myriad.api.tree.JsonNodes;

import static io.myriad.interpreter.template.TemplateFunctions.argument;
import static java.util.Map.entry;

/** The functions of the Sprig library for integers, strings and conditions that templates can call. */
final class SprigFunctions {
    static final Map<String, Function<List<JsonNode>, JsonNode>> ALL = Map.ofEntries(
            entry("add", integers(Long::sum)), entry("sub", integers((a, b) -> a - b)),
            entry("mul", integers((a, b) -> a * b)), entry("div", integers((a, b) -> a / divisor(b))),
            entry("mod", integers((a, b) -> a % divisor(b))), entry("max", integers(Math::max)),
            entry("min", integers(Math::min)), entry("add1", arguments -> number(integer(argument(arguments, 0)) + 1)),
            entry("int", SprigFunctions::toInteger), entry("int64", SprigFunctions::toInteger),
            entry("atoi", SprigFunctions::toInteger), entry("toString", text(text -> text)),
            entry("quote", text(text -> StringNode.valueOf(text).toString())),
            entry("upper", text(text -> text.toUpperCase(Locale.ROOT))),
            entry("lower", text(text -> text.toLowerCase(Locale.ROOT))), entry("trim", text(String::strip)),
            entry("hasPrefix", test(String::startsWith)), entry("hasSuffix", test(String::endsWith)),
            entry("hasKey", arguments -> BooleanNode.valueOf(argument(arguments, 0).has(string(arguments, 1)))),
            entry("empty", arguments -> BooleanNode.valueOf(!GoTemplate.isTrue(argument(arguments, 0)))),
            entry("ternary", arguments -> argument(arguments, GoTemplate.isTrue(argument(arguments, 2)) ? 0 : 1)));

    private SprigFunctions() {}

    private static Function<List<JsonNode>, JsonNode> integers(LongBinaryOperator operator) {
        return arguments -> number(arguments.stream().mapToLong(SprigFunctions::integer).reduce(operator).orElse(0));
    }

    private static long divisor(long value) {
        if (value == 0) {
            throw new IllegalArgumentException("division by zero");
        }
        return value;
    }

    private static JsonNode toInteger(List<JsonNode> arguments) {
        return number(integer(argument(arguments, 0)));
    }

    /** As in Sprig, a value that is not a number counts as 0. */
    private static long integer(JsonNode value) {
        try {
            return value.isNumber() ? value.numberValue().longValue() : Long.parseLong(value.stringValue("0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static JsonNode number(long value) {
        return JsonNodes.FACTORY.numberNode(value);
    }

    private static String string(List<JsonNode> arguments, int index) {
        JsonNode value = argument(arguments, index);
        return value.isMissingNode() || value.isNull() ? "" : GoTemplate.print(value);
    }

    private static Function<List<JsonNode>, JsonNode> text(UnaryOperator<String> operator) {
        return arguments -> StringNode.valueOf(operator.apply(string(arguments, 0)));
    }

    /** The string is the last argument, so that a pipeline can supply it. */
    private static Function<List<JsonNode>, JsonNode> test(BiPredicate<String, String> test) {
        return arguments -> BooleanNode.valueOf(test.test(string(arguments, 1), string(arguments, 0)));
    }
}
