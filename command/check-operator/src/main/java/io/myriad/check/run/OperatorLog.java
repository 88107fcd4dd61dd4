package io.myriad.check.run;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import io.myriad.check.model.LogLine;

/** The output of the operator's processes during one run. Thread-safe. */
final class OperatorLog {
    /** Further lines are dropped, so that a flood does not use up the room for later steps. */
    static final int MAX_LINES_PER_SECOND = 100;
    static final int MAX_CHARACTERS = 8 << 20;

    private final Deque<LogLine> lines = new ArrayDeque<>();
    private int characters;
    private long second;
    private int linesInSecond;

    synchronized void add(LogLine line) {
        linesInSecond = line.millis() / 1000 == second ? linesInSecond + 1 : 1;
        second = line.millis() / 1000;
        if (linesInSecond <= MAX_LINES_PER_SECOND) {
            lines.add(line);
            characters += line.text().length();
        }
        while (characters > MAX_CHARACTERS) {
            characters -= lines.removeFirst().text().length();
        }
    }

    synchronized List<LogLine> lines() {
        return List.copyOf(lines);
    }
}
