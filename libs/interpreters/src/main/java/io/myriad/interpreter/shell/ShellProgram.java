package io.myriad.interpreter.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;
import io.myriad.interpreter.shell.syntax.SyntaxException;

/** The program {@code sh}: parses its options and selects the source of its commands. */
final class ShellProgram {
    /** Maximum length of a command read from stdin. */
    private static final int COMMAND_BYTES_MAX = 64 << 10;

    private ShellProgram() {}

    static int run(Invocation invocation) throws IOException, InterruptedException {
        Interpreter shell = new Interpreter(invocation.sandbox(),
                new Variables(invocation.sandbox(), invocation.environment().get()),
                invocation.in(), invocation.out(), invocation.err());
        shell.name = invocation.name();
        shell.isBash = invocation.name().endsWith("bash");
        shell.directory = invocation.directory();
        if (invocation.init()) {
            shell.pid = "1";
            invocation.sandbox().signals.setInit(shell);
        }
        return shell.toEnd(() -> start(shell, invocation));
    }

    private static int start(Interpreter shell, Invocation invocation) throws IOException, InterruptedException {
        List<String> words = invocation.arguments();
        boolean hasScript = false;
        while (!words.isEmpty() && words.getFirst().length() > 1 && "-+".indexOf(words.getFirst().charAt(0)) >= 0) {
            String word = words.getFirst();
            boolean named = word.endsWith("o") && words.size() > 1;
            hasScript |= word.contains("c") && word.matches("-[a-z]+");
            // The options for login and interactive shells have no effect here.
            String options = word.startsWith("--") ? "" : word.replaceAll("[cils]", "");
            BuiltIns.options(shell, named ? List.of(options, words.get(1)) : List.of(options));
            words = words.subList(named ? 2 : 1, words.size());
        }
        if (hasScript && words.isEmpty()) {
            return invocation.fail(Invocation.USAGE_ERROR, "-c requires an argument");
        }
        if (words.isEmpty()) {
            return interact(shell, invocation);
        }
        if (hasScript) {
            shell.name = words.size() > 1 ? words.get(1) : shell.name;
            shell.arguments = words.subList(Math.min(2, words.size()), words.size());
            shell.source = words.getFirst();
            return shell.runCommandString(words.getFirst());
        }
        String script;
        try {
            invocation.sandbox().require(words.getFirst());
            script = invocation.files().script(invocation.absolute(words.getFirst()));
        } catch (FileException e) {
            return invocation.fail(Invocation.USAGE_ERROR, "can't open '" + words.getFirst() + "': " + e.reason());
        }
        shell.name = words.getFirst();
        shell.arguments = words.subList(1, words.size());
        shell.source = script;
        return shell.run(script);
    }

    /** Reads commands from stdin and runs them line by line. */
    private static int interact(Interpreter shell, Invocation invocation) throws IOException, InterruptedException {
        boolean asks = invocation.sandbox().mode == Sandbox.Mode.TERMINAL_SESSION;
        String begun = "";
        int status = 0;
        long mark = shell.budget.mark();
        while (true) {
            shell.budget.release(mark);
            shell.budget.occupy(Budget.bytes(begun.length()));
            if (asks) {
                invocation.print(begun.isEmpty() ? shell.directory + " # " : "> ");
            }
            String line = line(invocation.in());
            if (line == null) {
                return begun.isEmpty() ? status : shell.run(begun);
            }
            invocation.sandbox().changed();
            invocation.sandbox().require(line);
            try {
                status = shell.run(begun + line);
                begun = "";
            } catch (SyntaxException e) {
                begun = e.isIncomplete() ? begun + line : "";
                status = e.isIncomplete() ? status : shell.fail(e);
            } catch (ShellException e) {
                if (!asks) {
                    throw e;
                }
                begun = "";
                status = shell.fail(e.problem());
            }
        }
    }

    /** Reads a line including its terminator. Returns null at the end of the input. */
    private static @Nullable String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n') {
                break;
            }
            if (line.size() == COMMAND_BYTES_MAX) {
                throw new ShellException("line too long");
            }
        }
        return line.size() == 0 ? null : line.toString(StandardCharsets.UTF_8);
    }
}
