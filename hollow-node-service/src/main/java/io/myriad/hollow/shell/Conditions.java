package io.myriad.hollow.shell;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;

/** The program {@code test}, which is also called {@code [}. */
final class Conditions {
    private static final Map<String, LongPredicate> NUMBERS = Map.of("-eq", difference -> difference == 0, "-ne",
            difference -> difference != 0, "-lt", difference -> difference < 0, "-le", difference -> difference <= 0,
            "-gt",
            difference -> difference > 0, "-ge", difference -> difference >= 0);
    private static final Map<String, BiPredicate<String, String>> TEXTS = Map.of("=", String::equals, "==",
            String::equals,
            "!=", (left, right) -> !left.equals(right), "<", (left, right) -> left.compareTo(right) < 0, ">",
            (left, right) -> left.compareTo(right) > 0);

    /** Maximum nesting depth of parentheses and negations. */
    private static final int DEPTH_MAX = 50;

    /** A unary test. */
    private interface Test {
        boolean holds(Conditions conditions, String word) throws IOException;
    }

    private static final Test IS_FILE = (conditions, word) -> conditions.invocation.sandbox()
            .read(conditions.invocation.absolute(word)) != null;
    private static final Test EXISTS = (conditions, word) -> conditions.invocation.sandbox()
            .exists(conditions.invocation.absolute(word));
    private static final Map<String, Test> WORDS = Map.ofEntries(Map.entry("-n", (conditions, word) -> !word.isEmpty()),
            Map.entry("-z", (conditions, word) -> word.isEmpty()), Map.entry("-e", EXISTS), Map.entry("-r", EXISTS),
            Map.entry("-w", EXISTS), Map.entry("-f", IS_FILE),
            Map.entry("-d", (conditions, word) -> EXISTS.holds(conditions, word) && !IS_FILE.holds(conditions, word)),
            Map.entry("-s", (conditions, word) -> {
                byte[] content = conditions.invocation.sandbox().read(conditions.invocation.absolute(word));
                return content != null && content.length > 0;
            }),
            Map.entry("-t", (conditions, word) -> false));

    private final Invocation invocation;
    private final List<String> words;
    private int at;
    private int depth;

    private Conditions(Invocation invocation, List<String> words) {
        this.invocation = invocation;
        this.words = words;
    }

    static int test(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        if (invocation.name().endsWith("[")) {
            String end = "]".repeat(invocation.name().endsWith("[[") ? 2 : 1);
            if (words.isEmpty() || !words.getLast().equals(end)) {
                invocation.sandbox().markUnsupported(); // shells with [[ support more operators than this one
                return invocation.fail(Invocation.USAGE_ERROR, "missing " + end);
            }
            words = words.subList(0, words.size() - 1);
        }
        Conditions conditions = new Conditions(invocation, words);
        try {
            boolean holds = !words.isEmpty() && conditions.either();
            if (conditions.at < words.size()) {
                throw new ShellException(words.get(conditions.at) + ": unexpected operator");
            }
            return holds ? 0 : 1;
        } catch (ShellException e) {
            return invocation.fail(Invocation.USAGE_ERROR, e.problem());
        }
    }

    private boolean take(String word) {
        boolean comes = at < words.size() && words.get(at).equals(word);
        at += comes ? 1 : 0;
        return comes;
    }

    private boolean either() throws IOException {
        boolean holds = both();
        while (take("-o")) {
            holds |= both();
        }
        return holds;
    }

    private boolean both() throws IOException {
        boolean holds = one();
        while (take("-a")) {
            holds &= one();
        }
        return holds;
    }

    private boolean one() throws IOException {
        if (++depth > DEPTH_MAX) {
            throw new ShellException("nested too deeply");
        }
        boolean holds = primary();
        depth--;
        return holds;
    }

    private boolean primary() throws IOException {
        int left = words.size() - at;
        if (left == 0) {
            throw new ShellException("argument expected");
        }
        String first = words.get(at);
        // A binary operator in second position takes precedence over a first word that looks like an operator.
        BiPredicate<String, String> texts = left < 3 ? null : TEXTS.get(words.get(at + 1));
        LongPredicate numbers = left < 3 ? null : NUMBERS.get(words.get(at + 1));
        if (texts != null || numbers != null) {
            String second = words.get(at + 2);
            at += 3;
            return texts != null
                    ? texts.test(first, second)
                    : numbers != null && numbers.test(Long.compare(number(first), number(second)));
        }
        at++;
        if (left > 1 && first.equals("!")) {
            return !one();
        }
        if (left > 1 && first.equals("(")) {
            boolean holds = either();
            if (!take(")")) {
                throw new ShellException("closing paren expected");
            }
            return holds;
        }
        Test test = left > 1 ? WORDS.get(first) : null;
        if (test != null) {
            return test.holds(this, words.get(at++));
        }
        if (left > 1 && first.length() == 2 && first.charAt(0) == '-' && Character.isLetter(first.charAt(1))) {
            invocation.sandbox().markUnsupported();
            throw new ShellException(first + ": unexpected operator");
        }
        return !first.isEmpty();
    }

    private static long number(String word) throws ShellException {
        try {
            return Long.parseLong(word.strip());
        } catch (NumberFormatException e) {
            throw new ShellException("Illegal number: " + word);
        }
    }
}
