package io.myriad.hollow.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import io.myriad.hollow.program.Budget;

/**
 * The arguments, environment and streams of a program invocation.
 *
 * @param environment supplies a copy of the environment; lazy because few programs need it
 */
record Invocation(Sandbox sandbox, String name, List<String> arguments,
        Supplier<Map<String, String>> environment,
        String directory, InputStream in, OutputStream out, OutputStream err) {
    /** The exit code for a usage error. */
    static final int USAGE_ERROR = 2;

    Budget budget() {
        return sandbox.budget;
    }

    int print(String text) throws IOException {
        budget().spend(text.length());
        out.write(Sandbox.bytes(text));
        return 0;
    }

    /** Prints an error to stderr and returns the given exit code. */
    int fail(int code, String message) throws IOException {
        budget().spend(name.length() + message.length());
        err.write(Sandbox.bytes(name + ": " + message + "\n"));
        return code;
    }

    /** Fails because of an unsupported option or argument. */
    int unknown(String what) throws IOException {
        sandbox.markUnsupported();
        return fail(USAGE_ERROR, what + " is not known to simulated containers");
    }

    String absolute(String path) {
        budget().spend(directory.length());
        return absolute(directory, path);
    }

    /** Returns the normalized absolute path. Only the root ends with a slash. */
    static String absolute(String directory, String path) {
        StringBuilder absolute = new StringBuilder();
        for (String part : (path.startsWith("/") ? path : directory + "/" + path).split("/")) {
            if (part.equals("..")) {
                absolute.setLength(Math.max(0, absolute.lastIndexOf("/")));
            } else if (!part.isEmpty() && !part.equals(".")) {
                absolute.append('/').append(part);
            }
        }
        return absolute.isEmpty() ? "/" : absolute.toString();
    }
}
