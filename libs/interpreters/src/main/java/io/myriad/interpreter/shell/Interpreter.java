package io.myriad.interpreter.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.process.Buffer;
import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.Jobs;
import io.myriad.interpreter.shell.process.JumpException;
import io.myriad.interpreter.shell.process.JumpException.Target;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.process.ShellProcess;
import io.myriad.interpreter.shell.process.Signals;
import io.myriad.interpreter.shell.syntax.Command;
import io.myriad.interpreter.shell.syntax.ScriptParser;
import io.myriad.interpreter.shell.syntax.ScriptText;
import io.myriad.interpreter.shell.syntax.SyntaxException;

/** Executes shell commands. Subshells run in a copy, so they cannot change the parent's state. Not thread-safe. */
final class Interpreter implements ShellProcess {

    /** The fixed work charged per command, in addition to the characters that it produces. */
    private static final int COMMAND_WORK = 10;
    /**
     * Nesting levels charged for a function call, {@code eval} or a nested shell, which use more stack than other
     * constructs.
     */
    private static final int CALL_LEVELS = 3;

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
    private final Object identity = new Object();
    final Parameters parameters = new Parameters(this);
    private final ControlFlow flow = new ControlFlow(this);
    final Set<Option> options = EnumSet.noneOf(Option.class);
    private final Map<String, Command.Function> functions = new HashMap<>();
    /** The memory that this shell retains in addition to its variables. */
    private final Budget.Holding memory;
    String name = "sh";
    /** Whether the shell was started as bash, which expands braces. */
    boolean isBash;
    List<String> arguments = List.of();
    String directory = "/";
    /** The script with which the shell was started; empty if it reads commands from stdin. */
    String source = "";
    /** The values of {@code $$} and {@code $!}. */
    String pid = Integer.toString(Jobs.SHELL_PID);
    @Nullable
    String lastJob;
    /** The commands of the traps, by signal name. */
    private final Map<String, String> traps = new HashMap<>();
    /** The last command of {@code sh -c}, whose program replaces the shell. */
    private @Nullable Command finalCommand;
    InputStream in;
    OutputStream out;
    OutputStream err;
    private Frame frame;
    private int status;
    /** The exit status of the last command substitution. */
    private int substitutionStatus;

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
        copy.isBash = isBash;
        copy.source = source;
        copy.arguments = arguments;
        copy.directory = directory;
        copy.pid = pid;
        copy.lastJob = lastJob;
        copy.status = status;
        copy.inCondition = inCondition;
        return copy;
    }

    int status() {
        return status;
    }

    boolean isInLoop() { return flow.isInLoop(); }

    boolean isInFunction() { return calls > 0; }

    // ---- values

    void setArguments(List<String> words) {
        long bytes = words.stream().mapToLong(word -> Budget.bytes(word.length())).sum();
        frame.memory.add(bytes - frame.argumentBytes);
        frame.argumentBytes = bytes;
        sandbox.changed();
        arguments = List.copyOf(words);
    }

    @Override
    public Object identity() {
        return identity;
    }

    @Override
    public @Nullable String trap(String signal) {
        return traps.get(signal);
    }

    void setTrap(String signal, @Nullable String commands) {
        retain(Variables.bytes(signal, commands) - Variables.bytes(signal, trap(signal)));
        traps.compute(signal, (key, before) -> commands);
    }

    Command.@Nullable Function function(String function) {
        return functions.get(function);
    }

    /** Returns the {@link Placeholder} in a value, or empty. */
    String placeholderIn(String value) {
        budget.spend(value.length() / 16);
        return sandbox.predicts() ? Placeholder.in(value) : "";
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
            substitutionStatus = inSubshell(commands, in, output);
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
        return options.contains(Option.NOGLOB) ? List.of() : sandbox.files.match(directory, pattern);
    }

    // ---- commands

    /**
     * Runs a script and returns its exit code.
     *
     * @throws SyntaxException when execution reaches a command that cannot be parsed
     */
    int run(String script) throws IOException, InterruptedException {
        return run(script, false);
    }

    /** Runs the argument of {@code sh -c}. */
    int runCommandString(String script) throws IOException, InterruptedException {
        try {
            return run(script, true);
        } catch (SyntaxException e) {
            // Unless one of these constructs has misled the parser, the script is unfinished for any shell.
            if (!e.isIncomplete() || script.contains("<<") || script.contains("$'") || script.endsWith("\\")) {
                throw e;
            }
            return fail("syntax error: " + e.getMessage());
        }
    }

    private int run(String script, boolean isWholeShell) throws IOException, InterruptedException {
        ScriptParser parser = new ScriptParser(new ScriptText(script, budget));
        long mark = budget.mark();
        for (Command next = parser.next(); next != null; next = parser.next()) {
            if (isWholeShell && parser.atEnd()) {
                finalCommand = next instanceof Command.Sequence sequence ? sequence.commands().getLast() : next;
            }
            run(next);
            budget.release(mark);
        }
        return status;
    }

    /** Reports a syntax error and returns its exit code. */
    int fail(SyntaxException error) throws IOException {
        sandbox.unsupported("the script's syntax (" + error.getMessage() + ")");
        status = fail("syntax error: " + error.getMessage());
        return status;
    }

    /** Prints an error to stderr and returns the exit code for it. */
    int fail(String message) throws IOException {
        budget.spend(name.length() + message.length());
        err.write(Sandbox.bytes(name + ": " + message + "\n"));
        return Invocation.USAGE_ERROR;
    }

    @Override
    public int subshell(Command commands) throws IOException, InterruptedException {
        return toEnd(() -> run(commands));
    }

    /** Runs commands in a copy of this shell. A prediction that has to abandon them goes on after them. */
    private int inSubshell(Command commands, InputStream input, OutputStream output)
            throws IOException, InterruptedException {
        try {
            return copy(input, output).subshell(commands);
        } catch (NotSimulatedException e) {
            output.write(Sandbox.bytes(Placeholder.UNKNOWN));
            sandbox.files.markUnknownWrites();
            return ExitStatus.ASSUMED;
        }
    }

    /** The body of a shell, which returns an exit code. */
    interface Body {
        int run() throws IOException, InterruptedException;
    }

    /** Runs the body and then the EXIT trap. */
    int toEnd(Body body) throws IOException, InterruptedException {
        try (variables; memory) {
            status = exitCode(body);
            String atExit = trap(Signals.EXIT);
            if (atExit != null) {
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
        } catch (FileException e) {
            return 1; // not even the error can be written
        } catch (SyntaxException e) {
            return fail(e);
        }
    }

    int run(Command command) throws IOException, InterruptedException {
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
        runPendingTrap();
        boolean fails = ExitStatus.isFailure(status) && !inCondition && options.contains(Option.ERREXIT);
        if (fails && (command instanceof Command.Simple || command instanceof Command.Pipeline
                || command instanceof Command.Subshell)) {
            throw new JumpException(Target.END_OF_SHELL, status);
        }
        return status;
    }

    private void runPendingTrap() throws IOException, InterruptedException {
        String trap = sandbox.signals.take(this);
        if (trap != null) {
            int before = status;
            sandbox.changed();
            run(trap);
            status = before;
        }
    }

    private int start(Command command) throws IOException, InterruptedException {
        return switch (command) {
            case Command.Simple simple -> simple(simple);
            case Command.Pipeline pipeline -> pipeline(pipeline.commands());
            case Command.Not not -> flow.negate(not);
            case Command.AndOr either -> flow.andOr(either);
            case Command.Sequence sequence -> {
                int last = 0;
                for (Command next : sequence.commands()) {
                    last = run(next);
                }
                yield last;
            }
            case Command.Subshell subshell -> inSubshell(subshell.body(), in, out);
            case Command.Background job -> {
                lastJob = sandbox.jobs.start(this, copy(InputStream.nullInputStream(), out), job.body());
                yield 0;
            }
            case Command.If choice -> flow.branch(choice);
            case Command.Loop loop -> flow.loop(loop);
            case Command.For loop -> {
                budget.occupy(loop.words() == null ? frame.argumentBytes : 0); // the body may replace the parameters
                yield flow.forEach(loop);
            }
            case Command.Case choice -> flow.choose(choice);
            case Command.Function function -> {
                budget.spend(function.name().length());
                define(function);
                yield 0;
            }
            case Command.Redirected redirected -> redirect(redirected);
        };
    }

    /** Runs a command as a condition, so that its failure does not trigger {@code set -e}. */
    int test(Command command) throws IOException, InterruptedException {
        boolean before = inCondition;
        inCondition = true;
        try {
            return run(command);
        } finally {
            inCondition = before;
        }
    }

    /** Runs the commands of a pipeline sequentially, buffering each one's output. */
    private int pipeline(List<Command> commands) throws IOException, InterruptedException {
        InputStream input = in;
        int failed = 0;
        int code = 0;
        for (Command command : commands) {
            boolean last = command == commands.getLast();
            try (Buffer buffer = new Buffer(budget)) {
                code = inSubshell(command, input, last ? out : buffer);
                input = buffer.input();
            }
            failed = code == 0 || !ExitStatus.isKnown(code) && failed != 0 ? failed : code;
        }
        return options.contains(Option.PIPEFAIL) ? failed : code;
    }

    // ---- programs

    @SuppressWarnings("ReferenceEquality") // an equal command may also occur earlier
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
            if (BuiltIns.UNSUPPORTED.contains(words.getFirst()) || words.getFirst().contains("=")) {
                sandbox.unsupported("\"" + words.getFirst() + "\"");
            }
            return command == finalCommand && traps.isEmpty() ? replace(words, assigned) : execute(words, assigned);
        }
        if (function == null && BuiltIns.STRICT.contains(words.getFirst())) {
            words.forEach(sandbox::require);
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
        return launch(words, assigned, false);
    }

    /** Runs a program in place of this shell, whose traps no longer apply. */
    @SuppressWarnings("ReferenceEquality") // subshells are copies of the shell
    int replace(List<String> words, Map<String, String> assigned) throws IOException, InterruptedException {
        boolean isInit = sandbox.signals.isInit(this);
        traps.clear();
        return launch(words, assigned, isInit);
    }

    private int launch(List<String> words, Map<String, String> assigned, boolean isInit)
            throws IOException, InterruptedException {
        Supplier<Map<String, String>> environment = () -> {
            Map<String, String> exported = variables.environment();
            exported.putAll(assigned);
            return exported;
        };
        return Launcher.run(new Invocation(sandbox, words.getFirst(), words.subList(1, words.size()), environment,
                directory, in, out, err, isInit));
    }

    /** Returns the status of a command that could not start, or applies {@code set -e}. */
    private int failed(int code) {
        if (!inCondition && options.contains(Option.ERREXIT)) {
            throw new JumpException(Target.END_OF_SHELL, code);
        }
        return code;
    }

    private int redirect(Command.Redirected redirected) throws IOException, InterruptedException {
        boolean stays = redirected.command() instanceof Command.Simple simple && simple.words().size() == 1
                && simple.words().getFirst().literal().equals("exec");
        try (Redirections redirections = new Redirections(this, stays)) {
            String problem = redirections.apply(redirected.redirections());
            if (!problem.isEmpty()) {
                fail(problem);
                return failed(1);
            }
            int code = run(redirected.command());
            return code == 0 && redirections.hasUnknownTarget() ? ExitStatus.ASSUMED : code;
        }
    }
}
