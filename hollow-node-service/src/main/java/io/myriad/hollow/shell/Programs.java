package io.myriad.hollow.shell;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The programs of simulated containers, by name. */
final class Programs {
    static final Map<String, Program> TABLE = Map.ofEntries(
            Map.entry("sh", ShellProgram::run),
            Map.entry("bash", ShellProgram::run),
            Map.entry("ash", ShellProgram::run),
            Map.entry("dash", ShellProgram::run),
            Map.entry("true", invocation -> 0),
            Map.entry("false", invocation -> 1),
            Map.entry("test", Conditions::test),
            Map.entry("[", Conditions::test),
            Map.entry("[[", Conditions::test),
            Map.entry("echo", Programs::echo),
            Map.entry("printf", Printf::run),
            Map.entry("env", Programs::env),
            Map.entry("printenv", Programs::env),
            Map.entry("seq", Programs::sequence),
            Map.entry("expr", Expr::run),
            Map.entry("date", Date::run),
            Map.entry("hostname", Programs::hostname),
            Map.entry("pwd", invocation -> invocation.print(invocation.directory() + "\n")),
            Map.entry("sleep", invocation -> sleep(invocation, invocation.arguments())),
            Map.entry("pause", invocation -> sleep(invocation, List.of("infinity"))),
            Map.entry("cat", FilePrograms::cat),
            Map.entry("ls", FilePrograms::list),
            Map.entry("touch", FilePrograms::touch),
            Map.entry("mkdir", FilePrograms::makeDirectories),
            Map.entry("rm", FilePrograms::remove),
            Map.entry("head", FilePrograms::head),
            Map.entry("wc", FilePrograms::count),
            Map.entry("tar", FilePrograms::tar));

    private static final Pattern INTERVAL = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{0,9})?)([smhd]?)|infinity|inf");
    private static final Pattern ECHO_OPTIONS = Pattern.compile("-[neE]+");
    private static final Map<String, Integer> SECONDS = Map.of("m", 60, "h", 3_600, "d", 86_400);

    private static final int SLEEP_WORK = 10;

    private Programs() {}

    static TreeSet<String> names() {
        return new TreeSet<>(TABLE.keySet());
    }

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

    private static int hostname(Invocation invocation) throws IOException {
        ContainerContent container = invocation.sandbox().container;
        if (container.hides(ContainerContent.HOSTNAME)) {
            invocation.sandbox().markUnsupported();
        }
        return invocation.print(container.hostname() + "\n");
    }

    /** Implements {@code env}: prints the environment, or runs a program with a modified one. */
    private static int env(Invocation invocation) throws IOException {
        List<String> names = invocation.arguments();
        Map<String, String> environment = invocation.environment().get();
        if (names.isEmpty()) {
            for (Map.Entry<String, String> variable : environment.entrySet()) {
                invocation.print(variable.getKey() + "=" + variable.getValue() + "\n");
            }
            return 0;
        }
        if (invocation.name().endsWith("env") && !invocation.name().endsWith("printenv")) {
            return invocation.unknown(names.getFirst());
        }
        int code = 0;
        for (String name : names) {
            String value = environment.get(name);
            code = value == null ? 1 : code | invocation.print(value + "\n");
        }
        return code;
    }

    private static int sequence(Invocation invocation) throws IOException {
        List<Long> numbers = new ArrayList<>();
        try {
            invocation.arguments().forEach(word -> numbers.add(Long.valueOf(word)));
        } catch (NumberFormatException e) {
            return invocation.unknown(String.join(" ", invocation.arguments()));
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

    private static int sleep(Invocation invocation, List<String> arguments) throws IOException, InterruptedException {
        invocation.budget().spend(SLEEP_WORK);
        Matcher interval = INTERVAL.matcher(arguments.isEmpty() ? "" : arguments.getFirst());
        if (!interval.matches()) {
            return invocation.fail(1, "invalid time interval");
        }
        invocation.sandbox().time.sleep(interval.group(1) == null
                ? ProgramTime.FOREVER
                : Duration.ofMillis((long) (1_000 * Double.parseDouble(interval.group(1))
                        * SECONDS.getOrDefault(interval.group(2), 1))));
        return 0;
    }
}
