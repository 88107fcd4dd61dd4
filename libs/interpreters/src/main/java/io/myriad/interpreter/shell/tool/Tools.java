package io.myriad.interpreter.shell.tool;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.Program;

/** The programs that work on text, numbers and files. */
public final class Tools {
    /** The programs by name. */
    public static final Map<String, Program> TABLE = Map.ofEntries(
            Map.entry("true", invocation -> 0), Map.entry("false", invocation -> 1),
            Map.entry("test", Conditions::test), Map.entry("[", Conditions::test), Map.entry("[[", Conditions::test),
            Map.entry("echo", Tools::echo), Map.entry("printf", Printf::run), Map.entry("seq", Tools::sequence),
            Map.entry("expr", Expr::run), Map.entry("date", Date::run),
            Map.entry("cat", TextPrograms::cat), Map.entry("head", TextPrograms::head),
            Map.entry("tail", TextPrograms::tail), Map.entry("wc", TextPrograms::count),
            Map.entry("base64", TextPrograms::base64), Map.entry("grep", Grep::run),
            Map.entry("ls", FilePrograms::list), Map.entry("touch", FilePrograms::touch),
            Map.entry("mkdir", FilePrograms::makeDirectories), Map.entry("rm", FilePrograms::remove),
            Map.entry("cp", FilePrograms::copy), Map.entry("mv", FilePrograms::move), Map.entry("tar", Tar::run));

    private static final Pattern ECHO_OPTIONS = Pattern.compile("-[neE]+");

    private Tools() {}

    /** Implements {@code echo}: {@code -n} omits the newline, and {@code -e} interprets escapes. */
    private static int echo(Invocation invocation) throws IOException {
        List<String> words = invocation.arguments();
        boolean newLine = true;
        boolean escapes = false;
        while (!words.isEmpty() && ECHO_OPTIONS.matcher(words.getFirst()).matches()) {
            newLine &= !words.getFirst().contains("n");
            escapes |= words.getFirst().contains("e");
            words = words.subList(1, words.size());
        }
        String text = String.join(" ", words);
        return invocation.print((escapes ? Printf.unescape(text) : text) + (newLine ? "\n" : ""));
    }

    private static int sequence(Invocation invocation) throws IOException {
        List<Long> numbers = new ArrayList<>();
        try {
            invocation.arguments().forEach(word -> numbers.add(Long.valueOf(word)));
        } catch (NumberFormatException e) {
            throw invocation.unknown(String.join(" ", invocation.arguments()));
        }
        if (numbers.isEmpty() || numbers.size() > 3) {
            return invocation.fail(1, "missing operand");
        }
        long step = numbers.size() == 3 ? numbers.get(1) : 1;
        if (step == 0) {
            return invocation.fail(1, "zero increment");
        }
        for (long i = numbers.size() == 1 ? 1 : numbers.getFirst(); step > 0
                ? i <= numbers.getLast()
                : i >= numbers.getLast(); i += step) {
            invocation.print(i + "\n");
            if (step > 0 ? i > Long.MAX_VALUE - step : i < Long.MIN_VALUE - step) {
                break; // overflow
            }
        }
        return 0;
    }
}
