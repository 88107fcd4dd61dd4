package io.myriad.interpreter.shell;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.myriad.interpreter.shell.Interpreter.Option;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.process.Buffer;
import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.JumpException;
import io.myriad.interpreter.shell.process.JumpException.Target;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.process.Signals;
import io.myriad.interpreter.shell.syntax.ScriptText;

/** The shell's built-in commands. */
final class BuiltIns {
    static final Map<String, BuiltIn> TABLE = Map.ofEntries(
            Map.entry(":", (shell, words) -> 0),
            Map.entry("break", (shell, words) -> leaveLoop(shell, words, Target.END_OF_LOOP)),
            Map.entry("continue", (shell, words) -> leaveLoop(shell, words, Target.NEXT_ROUND)),
            Map.entry("return", (shell, words) -> {
                throw new JumpException(shell.isInFunction() ? Target.CALLER : Target.END_OF_SHELL,
                        exitCode(shell, words));
            }),
            Map.entry("exit", (shell, words) -> {
                throw new JumpException(Target.END_OF_SHELL, exitCode(shell, words));
            }),
            Map.entry("exec", BuiltIns::exec),
            Map.entry("eval", (shell, words) -> shell
                    .run(String.join(" ", words.subList(1, words.size())))),
            Map.entry(".", BuiltIns::include),
            Map.entry("source", BuiltIns::include),
            Map.entry("export", (shell, words) -> declare(shell, words, shell.variables::export)),
            Map.entry("readonly", (shell, words) -> declare(shell, words, shell.variables::fix)),
            Map.entry("local", BuiltIns::local),
            Map.entry("unset", BuiltIns::unset),
            Map.entry("set", BuiltIns::set),
            Map.entry("shift", BuiltIns::shift),
            Map.entry("read", BuiltIns::read),
            Map.entry("cd", BuiltIns::changeDirectory),
            Map.entry("command", BuiltIns::command),
            Map.entry("trap", BuiltIns::trap),
            Map.entry("wait", (shell, words) -> shell.sandbox.jobs.await(shell, words)));
    /** The built-ins that cannot be predicted if an argument is not known. */
    static final Set<String> STRICT = Set.of("break", "continue", "eval", ".", "source", "unset", "shift", "cd",
            "wait");
    /** The built-ins of other shells that change their state, and so cannot be passed over like an unknown program. */
    static final Set<String> UNSUPPORTED = Set.of("let", "declare", "typeset", "getopts", "mapfile", "readarray",
            "alias", "function", "select", "time", "pushd", "popd");

    private BuiltIns() {}

    /** Sets an attribute, such as exported or read-only, on a variable. */
    private interface Mark {
        void of(String name);
    }

    private static int number(String word) throws ShellException {
        try {
            int number = Integer.parseInt(word);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new ShellException("Illegal number: " + word);
    }

    private static int exitCode(Interpreter shell, List<String> words) throws ShellException {
        if (words.size() > 1 && shell.sandbox.isUndecided(words.get(1))) {
            return ExitStatus.ASSUMED;
        }
        return words.size() == 1 ? shell.status() : number(words.get(1)) & 0xff;
    }

    private static int leaveLoop(Interpreter shell, List<String> words, Target target) throws ShellException {
        if (!shell.isInLoop()) {
            return 0;
        }
        throw new JumpException(target, words.size() == 1 ? 1 : number(words.get(1)));
    }

    /** Implements {@code exec}. Without a program it only makes its redirections permanent. */
    private static int exec(Interpreter shell, List<String> words) throws IOException, InterruptedException {
        if (words.size() == 1) {
            return 0;
        }
        throw new JumpException(Target.END_OF_SHELL, shell.replace(words.subList(1, words.size()), Map.of()));
    }

    private static int include(Interpreter shell, List<String> words) throws IOException, InterruptedException {
        String path = words.size() == 1 ? "" : words.get(1);
        String script;
        try {
            script = shell.sandbox.files.script(FilePaths.absolute(shell.directory, path));
        } catch (FileException e) {
            throw new ShellException(".: can't open '" + path + "': " + e.reason());
        }
        return shell.run(script);
    }

    private static int declare(Interpreter shell, List<String> words, Mark mark) throws IOException {
        for (String word : words.subList(1, words.size())) {
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            if (!ScriptText.isName(name)) {
                shell.sandbox.require(name);
                shell.sandbox.unsupported("\"" + words.getFirst() + " " + name + "\"");
                throw new ShellException(words.getFirst() + ": " + word + ": bad variable name");
            }
            if (equals >= 0) {
                shell.set(name, word.substring(equals + 1));
            }
            mark.of(name);
        }
        return 0;
    }

    private static int local(Interpreter shell, List<String> words) throws IOException {
        if (!shell.isInFunction()) {
            throw new ShellException("local: not in a function");
        }
        for (String word : words.subList(1, words.size())) {
            shell.declareLocal(word.split("=", 2)[0]);
        }
        return declare(shell, words, name -> {});
    }

    private static int unset(Interpreter shell, List<String> words) throws ShellException {
        for (String name : words.subList(1, words.size())) {
            if (name.startsWith("-")) {
                shell.sandbox.unsupported("\"unset " + name + "\"");
            } else {
                shell.set(name, null);
                shell.variables.hideImageValue(name);
            }
        }
        return 0;
    }

    private static int set(Interpreter shell, List<String> words) throws IOException {
        if (words.size() == 1) {
            for (Map.Entry<String, String> variable : new TreeMap<>(shell.variables.all()).entrySet()) {
                shell.budget.allocate(variable.getKey().length() + variable.getValue().length());
                shell.out.write(
                        Sandbox.bytes(variable.getKey() + "='" + variable.getValue().replace("'", "'\\''") + "'\n"));
            }
            shell.out.write(Sandbox.bytes(shell.sandbox.otherVariables()));
            return 0;
        }
        List<String> rest = options(shell, words.subList(1, words.size()));
        if (!rest.isEmpty() || words.getLast().equals("--")) {
            shell.setArguments(rest.isEmpty() || !rest.getFirst().equals("--") ? rest : rest.subList(1, rest.size()));
        }
        return 0;
    }

    /** Applies shell options and returns the remaining words. */
    static List<String> options(Interpreter shell, List<String> words) throws ShellException {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            boolean on = word.startsWith("-");
            if (word.length() < 2 || word.equals("--") || !on && !word.startsWith("+")) {
                return words.subList(i, words.size());
            }
            for (char letter : word.substring(1).toCharArray()) {
                if (letter == 'o' && i + 1 < words.size()) {
                    String name = words.get(++i);
                    option(shell, name, on, option -> option.name().equalsIgnoreCase(name));
                } else {
                    option(shell, String.valueOf(letter), on, option -> option.letter == letter);
                }
            }
        }
        return List.of();
    }

    private static void option(Interpreter shell, String name, boolean on, Predicate<Option> wanted)
            throws ShellException {
        for (Option option : Option.values()) {
            if (wanted.test(option)) {
                if (on) {
                    shell.options.add(option);
                } else {
                    shell.options.remove(option);
                }
                return;
            }
        }
        shell.sandbox.unsupported("the shell option " + name);
        throw new ShellException("set: Illegal option " + name);
    }

    private static int shift(Interpreter shell, List<String> words) throws ShellException {
        int count = words.size() == 1 ? 1 : number(words.get(1));
        if (count > shell.arguments.size()) {
            throw new ShellException("shift: can't shift that many");
        }
        if (count > 0) {
            shell.sandbox.changed();
            shell.arguments = shell.arguments.subList(count, shell.arguments.size());
        }
        return 0;
    }

    /** Implements {@code read}: splits a line into variables. The last variable gets the rest of the line. */
    private static int read(Interpreter shell, List<String> words) throws IOException {
        boolean raw = words.size() > 1 && words.get(1).equals("-r");
        List<String> names = words.subList(raw ? 2 : 1, words.size());
        if (names.isEmpty() || names.getFirst().startsWith("-")) {
            shell.sandbox.unsupported("\"" + String.join(" ", words) + "\"");
            return shell.fail("read: arg count");
        }
        shell.sandbox.changed();
        try (Buffer line = new Buffer(shell.budget)) {
            boolean complete = readLine(shell, raw, line);
            String text = line.text();
            if (shell.sandbox.isUndecided(text)) {
                for (String name : names) {
                    shell.variables.forget(name);
                }
                return ExitStatus.UNDECIDED;
            }
            String separators = shell.parameters.separators();
            shell.budget.spend(Fields.work(text, separators));
            Fields fields = new Fields(text, separators);
            for (String name : names.subList(0, names.size() - 1)) {
                shell.set(name, fields.next());
            }
            shell.set(names.getLast(), fields.rest());
            return complete ? 0 : 1;
        }
    }

    /** Reads one line. Returns false if the input ends before a newline. */
    private static boolean readLine(Interpreter shell, boolean raw, Buffer line) throws IOException {
        for (int next = shell.in.read(); next >= 0; next = shell.in.read()) {
            shell.budget.spend(1);
            boolean escaped = !raw && next == '\\';
            int character = escaped ? shell.in.read() : next;
            if (character == '\n' && !escaped) {
                return true;
            }
            if (character >= 0 && character != '\n') {
                line.write(character);
            }
        }
        return false;
    }

    private static int changeDirectory(Interpreter shell, List<String> words) throws IOException {
        String home = shell.variables.get("HOME");
        String path = words.size() > 1 ? words.get(1) : home == null ? "/" : home;
        shell.budget.spend(path.length());
        String directory = FilePaths.absolute(shell.directory, path);
        int status = 0;
        try {
            if (!shell.sandbox.files.isDirectory(directory)) {
                return shell.fail("cd: can't cd to " + path);
            }
        } catch (NotSimulatedException e) {
            status = ExitStatus.ASSUMED; // it may exist in the real image
        }
        shell.directory = directory;
        shell.set("PWD", directory);
        return status;
    }

    /** Implements {@code command}: looks up a program, or runs one bypassing shell functions. */
    private static int command(Interpreter shell, List<String> words) throws IOException, InterruptedException {
        if (words.size() == 3 && words.get(1).equals("-v")) {
            String name = words.get(2);
            if (!TABLE.containsKey(name) && !Programs.TABLE.containsKey(name)) {
                if (!shell.sandbox.predicts()) {
                    return 127;
                }
                shell.sandbox.assume("program \"" + name + "\""); // it may exist in the real image
                shell.out.write(Sandbox.bytes(Placeholder.UNKNOWN));
                return ExitStatus.UNDECIDED;
            }
            shell.out.write(Sandbox.bytes((TABLE.containsKey(name) ? "" : "/bin/") + name + "\n"));
            return 0;
        }
        return words.size() == 1 ? 0 : shell.execute(words.subList(1, words.size()), Map.of());
    }

    /** Implements {@code trap}. */
    private static int trap(Interpreter shell, List<String> words) {
        List<String> operands = words.subList(words.size() > 1 && words.get(1).equals("--") ? 2 : 1, words.size());
        if (operands.isEmpty()) {
            return 0;
        }
        boolean resets = operands.size() == 1 || operands.getFirst().equals("-");
        for (String signal : operands.subList(operands.size() == 1 ? 0 : 1, operands.size())) {
            shell.setTrap(Signals.name(signal), resets ? null : operands.getFirst());
        }
        return 0;
    }
}
