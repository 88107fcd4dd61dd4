package io.myriad.interpreter.shell.process;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

/** Records the output of a predicted command: always its tail, and optionally its lines. Not thread-safe. */
public final class CommandOutput extends OutputStream {
    /** Lines beyond this size are discarded. */
    private static final int BYTES_MAX = 256 << 10;
    /** The limits of a kubelet for the tail of a log in a termination message. */
    private static final int TAIL_BYTES = 2 << 10;
    private static final int TAIL_LINES = 80;
    private static final int LINE_BYTES = 96;

    private record Written(LogLine line, @Nullable Object job) {}

    private final Sandbox sandbox;
    private final boolean keepsLines;
    private final List<Written> lines = new ArrayList<>();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final byte[] tail = new byte[TAIL_BYTES];
    private long tailEnd;
    private int bytes;

    public CommandOutput(Sandbox sandbox, boolean keepsLines) {
        this.sandbox = sandbox;
        this.keepsLines = keepsLines;
    }

    /** Whether further output still matters to the log. */
    boolean isRecording() {
        return keepsLines && bytes < BYTES_MAX;
    }

    @Override
    public void write(int b) {
        if (sandbox.job() == null) {
            tail[(int) (tailEnd++ % TAIL_BYTES)] = (byte) b;
        }
        if (!isRecording()) {
            return;
        }
        bytes++;
        sandbox.changed();
        if (b == '\n') {
            endLine();
        } else {
            line.write(b);
        }
    }

    private void endLine() {
        lines.add(new Written(
                new LogLine(sandbox.time().instant(), Placeholder.strip(line.toString(StandardCharsets.UTF_8))),
                sandbox.job()));
        line.reset();
    }

    /** Discards the lines that a job would have written after now. */
    @SuppressWarnings("ReferenceEquality") // a job is identified by its instance
    public void discardLater(Object job) {
        sandbox.budget.spend(lines.size() / LINE_BYTES);
        Instant now = sandbox.time().instant();
        lines.removeIf(written -> written.job == job && written.line.time().isAfter(now));
    }

    /** Returns the lines in order of time, including an unterminated last one. */
    public List<LogLine> lines() {
        if (!Placeholder.strip(line.toString(StandardCharsets.UTF_8)).isEmpty()) {
            endLine();
        }
        return lines.stream().map(Written::line).sorted(Comparator.comparing(LogLine::time)).toList();
    }

    /** Returns the end of the foreground process's output. */
    public String tail() {
        ByteArrayOutputStream end = new ByteArrayOutputStream();
        long start = tailEnd;
        int count = 0;
        while (start > Math.max(0, tailEnd - TAIL_BYTES)) {
            if (start < tailEnd && tail[(int) ((start - 1) % TAIL_BYTES)] == '\n' && ++count == TAIL_LINES) {
                break;
            }
            start--;
        }
        for (long i = start; i < tailEnd; i++) {
            end.write(tail[(int) (i % TAIL_BYTES)]);
        }
        return end.toString(StandardCharsets.UTF_8);
    }
}
