package io.myriad.interpreter.shell.tool;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.process.ShellException;

/**
 * Evaluates a shell arithmetic expression, with C's operators on 64-bit integers. Each instance is used for one
 * expression.
 */
public final class Arithmetic {
    private static final int DEPTH_MAX = 50;
    /** Binary operators in ascending order of precedence; longer operators come before their prefixes. */
    private static final List<List<String>> LEVELS = List.of(List.of("||"), List.of("&&"), List.of("|"), List.of("^"),
            List.of("&"), List.of("==", "!="), List.of("<=", ">=", "<", ">"), List.of("<<", ">>"), List.of("+", "-"),
            List.of("*", "/", "%"));
    private static final List<String> ASSIGNMENTS = List.of("=", "+=", "-=", "*=", "/=", "%=", "<<=", ">>=", "&=",
            "|=", "^=");

    /** Access to the shell variables in an expression. */
    public interface Names {
        @Nullable
        String get(String name) throws ShellException;

        void set(String name, String value) throws ShellException;
    }

    private final String expression;
    private final Names names;
    private int at;
    private int depth;
    /** Positive inside a short-circuited operand, which must have no side effects. */
    private int skipped;

    private Arithmetic(String expression, Names names) {
        this.expression = expression;
        this.names = names;
    }

    public static long evaluate(String expression, Names names) throws ShellException {
        Arithmetic arithmetic = new Arithmetic(expression, names);
        arithmetic.skipBlanks();
        if (arithmetic.at == expression.length()) {
            return 0;
        }
        long value = arithmetic.assignment();
        if (arithmetic.at < expression.length()) {
            throw arithmetic.failure("expecting EOF");
        }
        return value;
    }

    private ShellException failure(String problem) {
        return new ShellException("arithmetic expression: " + problem + ": \"" + expression + '"');
    }

    private void skipBlanks() {
        while (at < expression.length() && Character.isWhitespace(expression.charAt(at))) {
            at++;
        }
    }

    private boolean take(String sign) {
        if (!expression.startsWith(sign, at)) {
            return false;
        }
        at += sign.length();
        skipBlanks();
        return true;
    }

    private String name() {
        int end = at;
        while (end < expression.length() && (Character.isLetterOrDigit(expression.charAt(end))
                || expression.charAt(end) == '_')) {
            end++;
        }
        return at < end && !Character.isDigit(expression.charAt(at)) ? expression.substring(at, end) : "";
    }

    private long assignment() throws ShellException {
        if (++depth > DEPTH_MAX) {
            throw failure("nested too deeply");
        }
        int start = at;
        String name = name();
        if (!name.isEmpty()) {
            at += name.length();
            skipBlanks();
            for (String operator : ASSIGNMENTS) {
                if (!expression.startsWith("==", at) && take(operator)) {
                    long right = assignment();
                    long value = operator.equals("=")
                            ? right
                            : applyChecked(operator.substring(0, operator.length() - 1), variable(name), right);
                    set(name, value);
                    depth--;
                    return value;
                }
            }
            at = start;
        }
        long value = condition();
        depth--;
        return value;
    }

    private void set(String name, long value) throws ShellException {
        if (skipped == 0) {
            names.set(name, Long.toString(value));
        }
    }

    private long condition() throws ShellException {
        long condition = binary(0);
        if (!take("?")) {
            return condition;
        }
        long first = skipUnless(condition != 0, () -> assignment());
        if (!take(":")) {
            throw failure("expecting ':'");
        }
        long second = skipUnless(condition == 0, () -> assignment());
        return condition != 0 ? first : second;
    }

    private interface Part {
        long value() throws ShellException;
    }

    private long skipUnless(boolean needed, Part part) throws ShellException {
        skipped += needed ? 0 : 1;
        long value = part.value();
        skipped -= needed ? 0 : 1;
        return value;
    }

    private long binary(int level) throws ShellException {
        if (level == LEVELS.size()) {
            return unary();
        }
        long left = binary(level + 1);
        for (String operator = operator(level); operator != null; operator = operator(level)) {
            long before = left;
            boolean needed = !(operator.equals("||") && left != 0 || operator.equals("&&") && left == 0);
            long right = skipUnless(needed, () -> binary(level + 1));
            left = applyChecked(operator, before, right);
        }
        return left;
    }

    private @Nullable String operator(int level) {
        for (String operator : LEVELS.get(level)) {
            boolean longer = operator.length() == 1 && at + 1 < expression.length()
                    && ("|&<>".contains(operator) && expression.charAt(at + 1) == operator.charAt(0)
                            || !"<>".contains(operator) && expression.charAt(at + 1) == '=');
            if (!longer && take(operator)) {
                return operator;
            }
        }
        return null;
    }

    private long applyChecked(String operator, long left, long right) throws ShellException {
        if (right == 0 && (operator.equals("/") || operator.equals("%"))) {
            if (skipped > 0) {
                return 0;
            }
            throw failure("division by zero");
        }
        return apply(operator, left, right);
    }

    /** Applies a binary operator. The caller has checked that a divisor is not zero. */
    static long apply(String operator, long left, long right) {
        return switch (operator) {
            case "||" -> left != 0 || right != 0 ? 1 : 0;
            case "&&" -> left != 0 && right != 0 ? 1 : 0;
            case "|" -> left | right;
            case "^" -> left ^ right;
            case "&" -> left & right;
            case "==" -> left == right ? 1 : 0;
            case "!=" -> left != right ? 1 : 0;
            case "<=" -> left <= right ? 1 : 0;
            case ">=" -> left >= right ? 1 : 0;
            case "<" -> left < right ? 1 : 0;
            case ">" -> left > right ? 1 : 0;
            case "<<" -> left << right;
            case ">>" -> left >> right;
            case "+" -> left + right;
            case "-" -> left - right;
            case "*" -> left * right;
            case "/" -> left / right;
            default -> left % right;
        };
    }

    private long unary() throws ShellException {
        if (++depth > DEPTH_MAX) {
            throw failure("nested too deeply");
        }
        long value;
        int change = take("++") ? 1 : take("--") ? -1 : 0;
        if (change != 0) {
            String name = name();
            at += name.length();
            value = variable(name) + change;
            set(name, value);
            skipBlanks();
        } else if (take("!")) {
            value = unary() == 0 ? 1 : 0;
        } else if (take("~")) {
            value = ~unary();
        } else if (take("-")) {
            value = -unary();
        } else if (take("+")) {
            value = unary();
        } else if (take("(")) {
            value = assignment();
            if (!take(")")) {
                throw failure("expecting ')'");
            }
        } else {
            value = operand();
        }
        depth--;
        return value;
    }

    private long operand() throws ShellException {
        String name = name();
        if (!name.isEmpty()) {
            at += name.length();
            skipBlanks();
            long value = variable(name);
            if (take("++")) {
                set(name, value + 1);
            } else if (take("--")) {
                set(name, value - 1);
            }
            return value;
        }
        int start = at;
        while (at < expression.length() && Character.isLetterOrDigit(expression.charAt(at))) {
            at++;
        }
        if (at == start) {
            throw failure("expecting primary");
        }
        long value = number(expression.substring(start, at));
        skipBlanks();
        return value;
    }

    private long variable(String name) throws ShellException {
        String value = name.isEmpty() ? null : names.get(name);
        return value == null || value.isBlank() ? 0 : number(value.strip());
    }

    private long number(String text) throws ShellException {
        try {
            return Long.decode(text);
        } catch (NumberFormatException e) {
            throw new ShellException("Illegal number: " + text);
        }
    }
}
