package io.myriad.hollow.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import io.myriad.hollow.program.Budget;
import io.myriad.hollow.program.LimitException;

/**
 * What becomes of a container that runs its own command, as far as {@link Shell} has its programs. The command runs at once, in
 * a time of its own that skips what it sleeps.
 *
 * @param lines what it prints
 * @param duration how long it runs
 */
public record CommandRun(List<Line> lines, Duration duration, int exitCode) {
    /** What is printed after so much is not shown. */
    private static final int BYTES_MAX = 256 << 10;
    /** Programs that do more than this have not ended by then. */
    public static final long WORK_MAX = 2_000_000;
    /** The exit code of a program that is killed because it needs too much memory. */
    private static final int KILLED = 137;
    /** The program of the image that is called so. It waits for ever. */
    private static final String PAUSE = "pause";

    /** A line, and when it was written. */
    public record Line(Instant time, String text) {}

    /** The command of a container in a pod's spec; empty if it is that of an image which is not known. */
    public static List<String> words(JsonNode container) {
        List<String> words = Stream.of("command", "args").flatMap(field -> container.path(field).valueStream())
                .map(word -> word.asString("")).toList();
        String image = container.path("image").asString("");
        return words.isEmpty() && image.substring(image.lastIndexOf('/') + 1).split("[:@]")[0].equals(PAUSE)
                ? List.of(PAUSE)
                : words;
    }

    /**
     * Runs the command of a container.
     *
     * @return null if it needs anything that is not known
     * @throws LimitException if its variables or arguments are too long
     */
    public static @Nullable CommandRun of(List<String> words, ContainerContent content, Instant started,
            Budget budget) {
        if (words.isEmpty()) {
            return null;
        }
        Map<String, String> environment = content.environment();
        VariableReferences references = new VariableReferences(budget);
        List<String> command = words.stream().map(word -> references.expand(word, environment)).toList();
        Output output = new Output(started);
        Sandbox sandbox = new Sandbox(content, output, budget, false);
        int exitCode = 0;
        try {

            exitCode = new Shell(sandbox, InputStream.nullInputStream(), output, output).run(command);
        } catch (LimitException e) {
            if (e.limit() == LimitException.Limit.WORK) {
                output.now = output.end;
            } else {
                exitCode = KILLED;
            }
        } catch (InterruptedException neverWakes) {
            output.now = output.end;
        } catch (IOException e) {
            throw new IllegalStateException("nothing is read or waited for", e);
        }
        output.endLine();
        return sandbox.isLost()
                ? null
                : new CommandRun(List.copyOf(output.lines), Duration.between(started, output.now), exitCode);
    }

    /** Keeps what is printed, and the time. */
    private static final class Output extends OutputStream implements ProgramTime {
        private final List<Line> lines = new ArrayList<>();
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        /** No program runs beyond this time. */
        private final Instant end;
        private Instant now;
        private int bytes;

        Output(Instant started) {
            this.now = started;
            this.end = started.plus(FOR_EVER);
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            if (!now.plus(duration).isBefore(end)) {
                throw new InterruptedException("the program sleeps for ever");
            }
            now = now.plus(duration);
        }

        @Override
        public void write(int b) {
            if (++bytes > BYTES_MAX) {
                return;
            }
            if (b == '\n') {
                lines.add(new Line(now, line.toString(StandardCharsets.UTF_8)));
                line.reset();
            } else {
                line.write(b);
            }
        }

        private void endLine() {
            if (line.size() > 0) {
                write('\n');
            }
        }
    }
}
