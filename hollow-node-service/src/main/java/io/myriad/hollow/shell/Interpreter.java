package io.myriad.hollow.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.shell.JumpException.Target;

/** Executes shell commands. Subshells run in a copy, so they cannot change the parent's state. Not thread-safe. */
final class Interpreter {

    /** The fixed work charged per command, in addition to the characters that it produces. */
    private static final int COMMAND_WORK = 10;
    /**
     * Nesting levels charged for a function call, {@code eval} or a nested shell, which use more stack than other
     * constructs.
     */
    private static final int CALL_LEVELS = 3;
    private static final int NOT_FOUND = 127;

    /** The shell options that {@code set} controls. */
    enum Option {
        ERREXIT('e'),
        NOUNSET('u'),
        XTRACE('x'),
        NOGLOB('f'),
        PIPEFAIL(' ');

        final char letter;

        Option(char letter) {
            this.letter = letter;
        }
    }

    /** A call frame: the top level of the shell, or a function call. */
    private static final class Frame {
        /** The previous values of the variables that the function's local variables shadow. */
        private final Map<String, @Nullable String> shadowed = new LinkedHashMap<>();
        private final Budget.Holding memory;
        /** The memory used by the positional parameters assigned with {@code set}. */
        private long argumentBytes;

        Frame(Budget.Holding memory) {
            this.memory = memory;
        }
    }

    final Sandbox sandbox;
    final Budget budget;
    final Variables variables;
    final Parameters parameters = new Parameters(this);
    final Set<Option> options = EnumSet.noneOf(Option.class);
    private final Map<String, Command.Function> functions = new HashMap<>();
    /** The memory that this shell retains in addition to its variables. */
    private final Budget.Holding memory;
    String name = "sh";
    List<String> arguments = List.of();
    String directory = "/";
    /** The commands of the EXIT trap, or empty. */
    private String atExit = "";
    InputStream in;
    OutputStream out;
    OutputStream err;
    private Frame frame;
    private int status;
    /** The exit status of the last command substitution. */
    private int substitutionStatus;

    private int loops;
    private int calls;
    /** Whether the current command is a condition, so that a failure does not trigger {@code set -e}. */
    private boolean inCondition;

    Interpreter(Sandbox sandbox, Variables variables, InputStream in, OutputStream out, OutputStream err) {
        this.sandbox = sandbox;
        this.budget = sandbox.budget;
        this.memory = budget.hold();
        this.frame = new Frame(memory);
        this.variables = variables;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    private Interpreter copy(InputStream input, OutputStream output) {
        Interpreter copy = new Interpreter(sandbox, variables.copy(), input, output, err);
        copy.options.addAll(options);
        budget.spend(functions.size());
        functions.values().forEach(copy::define);
        copy.name = name;
        copy.arguments = arguments;
        copy.directory = directory;
        copy.status = status;

        copy.inCondition = inCondition;
        return copy;
    }

    int status() {
        return status;
    }

    boolean isInLoop() { return loops > 0; }

    boolean isInFunction() { return calls > 0; }

    // ---- values

    void setArguments(List<String> words) {
        long bytes = words.stream().mapToLong(word -> Budget.bytes(word.length())).sum();
        frame.memory.add(bytes - frame.argumentBytes);
        frame.argumentBytes = bytes;
        arguments = List.copyOf(words);
    }

    void setAtExit(String commands) {
        retain(2L * (commands.length() - atExit.length()));
        atExit = commands;
    }

    /** Charges memory until this shell exits. */
    void retain(long bytes) {
        memory.add(bytes);
    }

    private void define(Command.Function function) {
        Command.Function before = functions.put(function.name(), function);
        retain(function.bytes() - (before == null ? 0 : before.bytes()));
    }

    void set(String variable, @Nullable String value) throws ShellException {
        variables.set(variable, value);
    }

    /** Makes a variable local to the current function. */
    void declareLocal(String variable) {
        if (!frame.shadowed.containsKey(variable)) {
            String value = variables.get(variable);
            frame.memory.add(Variables.bytes(variable, value == null ? "" : value));
            frame.shadowed.put(variable, value);
        }
    }

    /** Performs command substitution: returns the commands' output without trailing newlines. */
    String output(Command commands) throws IOException, InterruptedException {
        String text;
        try (Buffer output = new Buffer(budget)) {
            substitutionStatus = copy(in, output).subshell(commands);
            text = output.text();
        }
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == '\n') {
            end--;
        }
        return text.substring(0, end);
    }

    /** Returns the sorted paths that match a pattern. */
    List<String> match(String pattern) {
        return options.contains(Option.NOGLOB) ? List.of() : sandbox.match(directory, pattern);
    }

    // ---- commands

    /**
     * Runs a script and returns its exit code.
     *
     * @throws SyntaxException when execution reaches a command that cannot be parsed
     */
    int run(String script) throws IOException, InterruptedException {
        ScriptParser parser = new ScriptParser(new ScriptText(script, budget));
        long mark = budget.mark();
        for (Command next = parser.next(); next != null; next = parser.next()) {
            run(next);
            budget.release(mark);
        }
        return status;
    }

    /** Reports a syntax error and returns its exit code. */
    int fail(SyntaxException error) throws IOException {
        sandbox.markUnsupported();
        status = fail("syntax error: " + error.getMessage());
        return status;
    }

    /** Prints an error to stderr and returns the exit code for it. */
    int fail(String message) throws IOException {
        budget.spend(name.length() + message.length());
        err.write(Sandbox.bytes(name + ": " + message + "\n"));
        return Invocation.USAGE_ERROR;
    }

    /** Runs commands as the whole body of this shell, and returns its exit code. */
    int subshell(Command commands) throws IOException, InterruptedException {
        return toEnd(() -> run(commands));
    }

    /** The body of a shell, which returns an exit code. */
    interface Body {
        int run() throws IOException, InterruptedException;
    }

    /** Runs the body and then the EXIT trap. */
    int toEnd(Body body) throws IOException, InterruptedException {
        try (variables; memory) {
            status = exitCode(body);
            if (!atExit.isEmpty()) {
                int code = status;
                status = exitCode(() -> {
                    run(atExit);
                    return code;
                });
            }
            return status;
        }
    }

    private int exitCode(Body body) throws IOException, InterruptedException {
        try {
            return body.run();
        } catch (JumpException e) {
            return e.value();
        } catch (ShellException e) {
            return fail(e.problem());
        } catch (SyntaxException e) {
            return fail(e);
        }
    }

    private int run(Command command) throws IOException, InterruptedException {
        long mark = budget.mark();
        int levels = command instanceof Command.Simple ? CALL_LEVELS : 1;
        sandbox.enter(levels);
        try {
            budget.spend(COMMAND_WORK);
            status = start(command);
        } finally {
            sandbox.leave(levels);
            budget.release(mark);
        }
        boolean fails = status != 0 && !inCondition && options.contains(Option.ERREXIT);
        if (fails && (command instanceof Command.Simple || command instanceof Command.Pipeline
                || command instanceof Command.Subshell)) {
            throw new JumpException(Target.END_OF_SHELL, status);
        }
        return status;
    }

    private int start(Command command) throws IOException, InterruptedException {
        return switch (command) {
            case Command.Simple simple -> simple(simple);
            case Command.Pipeline pipeline -> pipeline(pipeline.commands());
            case Command.Not not -> test(not.command()) == 0 ? 1 : 0;
            case Command.AndOr either -> {
                int first = test(either.first());
                yield (first == 0) == either.afterSuccess() ? run(either.second()) : first;
            }
            case Command.Sequence sequence -> {
                int last = 0;
                for (Command next : sequence.commands()) {
                    last = run(next);
                }
                yield last;
            }
            case Command.Subshell subshell -> copy(in, out).subshell(subshell.body());
            case Command.If choice -> run(test(choice.condition()) == 0 ? choice.then() : choice.otherwise());
            case Command.Loop loop -> repeat(() -> (test(loop.condition()) == 0) != loop.until(), loop.body());
            case Command.For loop -> forEach(loop);
            case Command.Case choice -> choose(choice);
            case Command.Function function -> {
                budget.spend(function.name().length());
                define(function);
                yield 0;
            }
            case Command.Redirected redirected -> redirect(redirected);
        };
    }

    /** Runs a command as a condition, so that its failure does not trigger {@code set -e}. */
    private int test(Command command) throws IOException, InterruptedException {
        boolean before = inCondition;
        inCondition = true;
        try {
            return run(command);
        } finally {
            inCondition = before;
        }
    }

    /** The condition of a loop. */
    private interface Condition {
        boolean holds() throws IOException, InterruptedException;
    }

    private int repeat(Condition condition, Command body) throws IOException, InterruptedException {
        int last = 0;
        loops++;
        try {
            while (true) {
                try {
                    if (!condition.holds()) {
                        return last;
                    }
                    last = run(body);
                } catch (JumpException e) {
                    boolean leavesLoop = e.target() == Target.END_OF_LOOP || e.target() == Target.NEXT_ROUND;
                    if (!leavesLoop || e.value() > 1 && loops > 1) {
                        throw leavesLoop ? new JumpException(e.target(), e.value() - 1) : e;
                    }
                    last = 0;
                    if (e.target() == Target.END_OF_LOOP) {
                        return 0;
                    }
                }
            }
        } finally {
            loops--;
        }
    }

    private int forEach(Command.For loop) throws IOException, InterruptedException {
        List<Word> words = loop.words();
        budget.occupy(words == null ? frame.argumentBytes : 0); // the body may replace the positional parameters
        Iterator<String> values = (words == null ? arguments : Expansion.fields(this, words)).iterator();
        return repeat(() -> {
            if (!values.hasNext()) {
                return false;
            }
            set(loop.variable(), values.next());
            return true;
        }, loop.body());
    }

    private int choose(Command.Case choice) throws IOException, InterruptedException {
        String subject = Expansion.text(this, choice.subject());
        for (Command.Branch branch : choice.branches()) {
            for (Word pattern : branch.patterns()) {
                if (Pattern.matches(Expansion.pattern(this, pattern), subject, budget)) {
                    return run(branch.body());
                }
            }
        }
        return 0;
    }

    /** Runs the commands of a pipeline sequentially, buffering each one's output. */
    private int pipeline(List<Command> commands) throws IOException, InterruptedException {
        InputStream input = in;
        int failed = 0;
        int code = 0;
        for (Command command : commands) {
            boolean last = command == commands.getLast();
            try (Buffer buffer = new Buffer(budget)) {
                code = copy(input, last ? out : buffer).subshell(command);
                input = buffer.input();
            }
            failed = code == 0 ? failed : code;
        }
        return options.contains(Option.PIPEFAIL) ? failed : code;
    }

    // ---- programs

    private int simple(Command.Simple command) throws IOException, InterruptedException {
        substitutionStatus = 0;
        List<String> words = Expansion.fields(this, command.words());
        Map<String, String> assigned = new LinkedHashMap<>();
        for (Command.Assignment assignment : command.assignments()) {
            String value = Expansion.text(this, assignment.value());
            budget.spend(assignment.name().length());
            trace(() -> assignment.name() + "=" + value);
            if (words.isEmpty()) {
                set(assignment.name(), value);
            } else {
                assigned.put(assignment.name(), value);
            }
        }
        if (words.isEmpty()) {
            return substitutionStatus;
        }
        trace(() -> String.join(" ", words));
        Command.Function function = functions.get(words.getFirst());
        BuiltIn part = function == null
                ? BuiltIns.TABLE.get(words.getFirst())
                : (shell, all) -> call(function, all.subList(1, all.size()));
        if (part == null) {
            return execute(words, assigned);
        }
        Map<String, @Nullable String> before = new LinkedHashMap<>();
        for (Map.Entry<String, String> one : assigned.entrySet()) {
            String value = variables.get(one.getKey());
            budget.occupy(Variables.bytes(one.getKey(), value));
            before.put(one.getKey(), value);
            set(one.getKey(), one.getValue());
        }
        try {
            return part.run(this, words);
        } finally {
            restore(before);
        }
    }

    private void trace(Supplier<String> line) throws IOException {
        if (options.contains(Option.XTRACE)) {
            err.write(Sandbox.bytes("+ " + line.get() + "\n"));
        }
    }

    private void restore(Map<String, @Nullable String> before) throws ShellException {
        for (Map.Entry<String, @Nullable String> one : before.entrySet()) {
            set(one.getKey(), one.getValue());
        }
    }

    private int call(Command.Function function, List<String> with) throws IOException, InterruptedException {
        List<String> argumentsBefore = arguments;
        Frame caller = frame;
        budget.occupy(function.bytes()); // it may be redefined while it runs
        arguments = with;
        frame = new Frame(budget.hold());
        calls++;
        try {
            return run(function.body());
        } catch (JumpException e) {
            if (e.target() != Target.CALLER) {
                throw e;
            }
            return e.value();
        } finally {
            calls--;
            Frame ended = frame;
            frame = caller;
            arguments = argumentsBefore;
            ended.memory.close();
            restore(ended.shadowed);
        }
    }

    /** Runs a program, as opposed to a built-in or function. */
    int execute(List<String> words, Map<String, String> assigned) throws IOException, InterruptedException {
        String path = words.getFirst();
        Program program = Programs.TABLE.get(path.substring(path.lastIndexOf('/') + 1));
        if (program == null) {
            String message = "exec: \"" + path + "\": executable file not found in $PATH. Simulated containers know "
                    + String.join(", ", Programs.names()) + "\n";
            sandbox.markUnsupported();
            budget.spend(message.length());
            err.write(Sandbox.bytes(message));
            return NOT_FOUND;
        }
        Supplier<Map<String, String>> environment = () -> {
            Map<String, String> exported = variables.environment();
            exported.putAll(assigned);
            return exported;
        };
        return program
                .run(new Invocation(sandbox, path, words.subList(1, words.size()), environment, directory, in, out,
                        err));
    }

    private int redirect(Command.Redirected redirected) throws IOException, InterruptedException {
        boolean stays = redirected.command() instanceof Command.Simple simple && simple.words().size() == 1
                && simple.words().getFirst().literal().equals("exec");
        try (Redirections redirections = new Redirections(this, stays)) {
            String problem = redirections.apply(redirected.redirections());
            return problem.isEmpty() ? run(redirected.command()) : fail(problem);
        }
    }
}
