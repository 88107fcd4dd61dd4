package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.syntax.Pattern;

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

    private static final Test EXISTS = (conditions, word) -> conditions.file(word) != null;
    private static final Map<String, Test> WORDS = Map.ofEntries(Map.entry("-n", (conditions, word) -> !word.isEmpty()),
            Map.entry("-z", (conditions, word) -> word.isEmpty()), Map.entry("-e", EXISTS), Map.entry("-r", EXISTS),
            Map.entry("-w", EXISTS),
            Map.entry("-f",
                    (conditions, word) -> conditions.file(word) instanceof FileEntry file && !file.isDirectory()),
            Map.entry("-d",
                    (conditions, word) -> conditions.file(word) instanceof FileEntry file && file.isDirectory()),
            Map.entry("-s", Conditions::hasContent),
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
                invocation.sandbox().unsupported("this use of " + invocation.name()); // shells with [[ support more operators than this one
                return invocation.fail(Invocation.USAGE_ERROR, "missing " + end);
            }
            words = words.subList(0, words.size() - 1);
        }
        if (invocation.name().endsWith("[[") && words.stream().anyMatch(Pattern::isSpecial)) {
            invocation.sandbox().unsupported("a pattern in [[");
        }
        Conditions conditions = new Conditions(invocation, words);
        try {
            boolean holds = !words.isEmpty() && conditions.either();
            if (conditions.at < words.size()) {
                invocation.sandbox().unsupported("the operator " + words.get(conditions.at));
                throw new ShellException(words.get(conditions.at) + ": unexpected operator");
            }
            return holds ? 0 : 1;
        } catch (ShellException e) {
            return invocation.fail(Invocation.USAGE_ERROR, e.problem());
        }
    }

    private @Nullable FileEntry file(String path) {
        return path.isEmpty() ? null : invocation.files().find(invocation.absolute(path));
    }

    /** Whether a file has content. A prediction cannot tell if it has nothing but a placeholder. */
    private boolean hasContent(String path) {
        FileEntry file = file(path);
        if (file != null && file.size() <= Sandbox.bytes(Placeholder.UNKNOWN).length) {
            invocation.sandbox().require(new String(file.content(), StandardCharsets.UTF_8));
        }
        return file != null && (file.size() > 0 || file.isDirectory());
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
            throw invocation.unknown(first);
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
