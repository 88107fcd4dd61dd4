package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.ShellException;

/** The program {@code expr}, for integer arithmetic and comparisons. */
final class Expr {
    /** Binary operators, in ascending order of precedence. */
    private static final List<Set<String>> LEVELS = List.of(Set.of("|"), Set.of("&"),
            Set.of("=", "!=", "<", "<=", ">", ">="), Set.of("+", "-"), Set.of("*", "/", "%"));
    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");

    private final List<String> words;
    private final Budget budget;
    private int at;

    private Expr(List<String> words, Budget budget) {
        this.words = words;
        this.budget = budget;
    }

    static int run(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        Expr expression = new Expr(words, invocation.budget());
        try {
            String value = expression.evaluate(0);
            if (expression.at < words.size()) {
                throw invocation.unknown(words.get(expression.at));
            }
            invocation.print(value + "\n");
            return isTrue(value) ? 0 : 1;
        } catch (ShellException e) {
            return invocation.fail(Invocation.USAGE_ERROR, e.problem());
        }
    }

    private String evaluate(int level) throws ShellException {
        if (level == LEVELS.size()) {
            if (at == words.size()) {
                throw new ShellException("syntax error");
            }
            return words.get(at++);
        }
        String left = evaluate(level + 1);
        while (at < words.size() && LEVELS.get(level).contains(words.get(at))) {
            budget.spend(left.length());
            left = apply(words.get(at++), left, evaluate(level + 1));
        }
        return left;
    }

    private static String apply(String operator, String left, String right) throws ShellException {
        return switch (operator) {
            case "|" -> isTrue(left) ? left : isTrue(right) ? right : "0";
            case "&" -> isTrue(left) && isTrue(right) ? left : "0";
            case "+", "-", "*", "/", "%" -> Long.toString(calculate(operator, integer(left), integer(right)));
            default -> {
                int order = isInteger(left) && isInteger(right)
                        ? Long.compare(integer(left), integer(right))
                        : left.compareTo(right);
                boolean holds = operator.equals("!=")
                        ? order != 0
                        : operator.contains(order == 0 ? "=" : order < 0 ? "<" : ">");
                yield holds ? "1" : "0";
            }
        };
    }

    private static long calculate(String operator, long left, long right) throws ShellException {
        if (right == 0 && (operator.equals("/") || operator.equals("%"))) {
            throw new ShellException("division by zero");
        }
        return Arithmetic.apply(operator, left, right);
    }

    private static boolean isTrue(String value) {
        return !value.isEmpty() && !(isInteger(value) && Long.parseLong(value) == 0);
    }

    private static boolean isInteger(String word) {
        return INTEGER.matcher(word).matches();
    }

    private static long integer(String word) throws ShellException {
        if (!isInteger(word)) {
            throw new ShellException("non-numeric argument");
        }
        return Long.parseLong(word);
    }
}
