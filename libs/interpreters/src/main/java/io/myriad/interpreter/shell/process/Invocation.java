package io.myriad.interpreter.shell.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FilePaths;

/**
 * The arguments, environment and streams of a program invocation.
 *
 * @param environment supplies a copy of the environment; lazy because few programs need it
 * @param init whether the program is the container's process 1
 */
public record Invocation(Sandbox sandbox, String name, List<String> arguments,
        Supplier<Map<String, String>> environment,
        String directory, InputStream in, OutputStream out, OutputStream err, boolean init) {
    /** The exit code for a usage error. */
    public static final int USAGE_ERROR = 2;

    /** Returns the invocation of a container's first process, or of one that is started in it from outside. */
    public static Invocation of(Sandbox sandbox, List<String> words, InputStream in, OutputStream out, OutputStream err,
            boolean init) {
        return new Invocation(sandbox, words.getFirst(), words.subList(1, words.size()), sandbox::environment,
                sandbox.workingDirectory(), in, out, err, init);
    }

    /** Returns the invocation of another program with the same streams. */
    public Invocation replacedWith(List<String> words, Supplier<Map<String, String>> variables, boolean isInit) {
        return new Invocation(sandbox, words.getFirst(), words.subList(1, words.size()), variables, directory, in, out,
                err, isInit);
    }

    public Invocation withoutErrors() {
        return new Invocation(sandbox, name, arguments, environment, directory, in, out,
                OutputStream.nullOutputStream(),
                init);
    }

    public Budget budget() {
        return sandbox.budget;
    }

    public FileAccess files() {
        return sandbox.files;
    }

    public int print(String text) throws IOException {
        budget().spend(text.length());
        out.write(Sandbox.bytes(text));
        return 0;
    }

    /** Prints an error to stderr and returns the given exit code. */
    public int fail(int code, String message) throws IOException {
        budget().spend(name.length() + message.length());
        err.write(Sandbox.bytes(name + ": " + message + "\n"));
        return code;
    }

    /** Returns the error for an unsupported option or argument. */
    public ShellException unknown(String what) {
        sandbox.unsupported("\"" + name + " " + what + "\"");
        return new ShellException(what + " is not known to simulated containers");
    }

    public String absolute(String path) {
        budget().spend(directory.length());
        return FilePaths.absolute(directory, path);
    }
}
