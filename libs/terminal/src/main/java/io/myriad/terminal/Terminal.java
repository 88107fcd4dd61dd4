package io.myriad.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The command's output streams, both UTF-8 regardless of the locale.
 *
 * @param out the stream for results
 * @param err the stream for progress and errors
 * @param interactive whether {@code err} is a terminal with cursor control
 * @param colored whether colors are enabled
 */
public record Terminal(PrintStream out, PrintStream err, boolean interactive, boolean colored) {

    /**
     * Returns the terminal of this process. The launcher script detects whether there is a TTY, which is slower in a
     * JVM.
     */
    public static Terminal ofProcess(Map<String, String> environment) {
        boolean interactive = Boolean.getBoolean("myriad.terminal") && !"dumb".equals(environment.get("TERM"));
        boolean colored = interactive && environment.getOrDefault("NO_COLOR", "").isEmpty();
        return new Terminal(new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8),
                interactive, colored);
    }

    String green(String text) {
        return colored ? "\u001b[32m" + text + "\u001b[0m" : text;
    }

    String red(String text) {
        return colored ? "\u001b[31m" + text + "\u001b[0m" : text;
    }
}
