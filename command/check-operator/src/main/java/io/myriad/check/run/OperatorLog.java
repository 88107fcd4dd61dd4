package io.myriad.check.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import io.myriad.check.model.LogLine;

/** The output of the operator's processes during one run. Thread-safe. */
final class OperatorLog {
    /** Beyond a burst, further lines are dropped, so that a flood does not displace the other steps. */
    static final int MAX_LINES_PER_SECOND = 100;
    /** Allows for long stack traces, whose last line names the error. */
    static final int MAX_BURST_LINES = 2000;
    static final int MAX_CHARACTERS = 8 << 20;

    private final Deque<LogLine> lines = new ArrayDeque<>();
    private int characters;
    private long second;
    private long allowance = MAX_BURST_LINES;
    private boolean dropping;

    synchronized void add(LogLine line) {
        allowance = Math.min(MAX_BURST_LINES,
                allowance + Math.max(0, line.millis() / 1000 - second) * MAX_LINES_PER_SECOND);
        second = line.millis() / 1000;
        if (allowance > 0) {
            allowance--;
            dropping = false;
            keep(line);
        } else if (!dropping) {
            dropping = true;
            keep(new LogLine(line.millis(), "[further lines of this second were dropped]"));
        }
    }

    private void keep(LogLine line) {
        lines.add(line);
        characters += line.text().length();
        while (characters > MAX_CHARACTERS) {
            characters -= lines.removeFirst().text().length();
        }
    }

    synchronized List<LogLine> lines() {
        return List.copyOf(lines);
    }
}
