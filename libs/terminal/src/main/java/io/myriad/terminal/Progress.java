package io.myriad.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/**
 * Shows progress in the style of kind: one line per step, which ends with ✓ and its duration, or with ✗. On a terminal
 * the running step's line is animated; otherwise it is printed when the step starts and again when it ends.
 */
public final class Progress {
    private static final String[] FRAMES = {"⠋", "⠙", "⠹", "⠸", "⠼", "⠴", "⠦", "⠧", "⠇", "⠏"};
    private static final Duration FRAME_INTERVAL = Duration.ofMillis(100);
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final Terminal terminal;

    public Progress(Terminal terminal) {
        this.terminal = terminal;
    }

    /** The work of a step. */
    public interface Work<T> {
        /** Performs the work, and may report progress to the step. */
        T run(Step step) throws IOException, InterruptedException;
    }

    /** Returns a display that does not redraw its line, for work during which another program may prompt. */
    public Progress withoutAnimation() {
        return new Progress(new Terminal(terminal.out(), terminal.err(), false, terminal.colored()));
    }

    /** Prints a line outside any step. */
    public void line(String text) {
        terminal.err().println(text);
    }

    /** Says that a file is about to be replaced, if it exists. */
    public void replacing(Path file) {
        if (Files.isRegularFile(file)) {
            line("Replacing the existing file " + file + " ...");
        }
    }

    /** Runs a step and shows its progress. */
    public <T> T step(String title, Work<T> work) throws IOException, InterruptedException {
        Step step = new Step(title);
        step.begin();
        boolean success = false;
        try {
            T result = work.run(step);
            success = !step.failed;
            return result;
        } finally {
            step.end(success);
        }
    }

    /** A running step. */
    public final class Step {
        private volatile String title;
        private final long startNanos = System.nanoTime();
        private final Thread animation = Thread.ofPlatform().daemon().name("progress").unstarted(this::animate);
        private volatile String detail = "";
        private boolean failed;

        private Step(String title) {
            this.title = title;
        }

        /** Sets the step's progress detail, which is shown only on terminals. */
        public void detail(String text) {
            detail = text.isEmpty() ? "" : " " + text;
        }

        /** Replaces the title in the step's last line, for an outcome that the title would misstate. */
        public void endAs(String outcome) {
            title = outcome;
        }

        /** Makes the step end with ✗ although its work returns. */
        public void fail() {
            failed = true;
        }

        /** Shows how much of a transfer is done. */
        public void bytes(long done, long total) {
            detail("(" + (done >> 20) + " of " + (total >> 20) + " MiB)");
        }

        private void begin() {
            if (terminal.interactive()) {
                animation.start();
            } else {
                terminal.err().println(" • " + title + " ...");
            }
        }

        private void end(boolean success) {
            if (terminal.interactive()) {
                animation.interrupt();
                try {
                    animation.join();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                terminal.err().print(CLEAR_LINE);
            }
            String mark = success ? terminal.green("✓") : terminal.red("✗");
            terminal.err().println(" " + mark + " " + title + " (" + seconds(System.nanoTime() - startNanos) + ")");
        }

        private void animate() {
            for (int frame = 0;; frame = (frame + 1) % FRAMES.length) {
                terminal.err().print(CLEAR_LINE + " " + FRAMES[frame] + " " + title + detail + " ");
                terminal.err().flush();
                try {
                    Thread.sleep(FRAME_INTERVAL);
                } catch (InterruptedException e) {
                    return;
                }
            }
        }
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1fs", nanos / 1e9);
    }
}
