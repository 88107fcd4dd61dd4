package io.myriad.test;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** The last lines of a server's log, which explain why it has exited. */
final class ServerLog {
    private static final int MAX_LINES = 40;

    private final boolean printed = Boolean.getBoolean("myriad.test.log");
    private final Deque<String> lines = new ArrayDeque<>();

    synchronized void add(String line) {
        if (printed) {
            System.err.println(line);
        }
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.addLast(line);
    }

    synchronized String describeExit(int code) {
        String cause = code > 128
                ? "signal " + (code - 128) + " ended it; check whether the machine ran out of memory"
                : Objects.toString(lines.peekLast(), "no output") + "; the end of its log follows";
        return "the server exited with code " + code + ": " + cause + "\n" + String.join("\n", lines);
    }
}
