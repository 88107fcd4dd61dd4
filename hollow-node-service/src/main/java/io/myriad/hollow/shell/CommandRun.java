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
 * The simulated result of a container's command, if {@link Shell} supports its programs. The command runs immediately
 * in virtual time, so sleeping takes no real time.
 *
 * @param lines its output
 * @param duration its run time in virtual time
 */
public record CommandRun(List<Line> lines, Duration duration, int exitCode) {
    /** Output beyond this size is discarded. */
    private static final int BYTES_MAX = 256 << 10;
    /** A command that exceeds this work limit is treated as never terminating. */
    public static final long WORK_MAX = 2_000_000;
    /** The exit code of a program that is killed for exceeding the memory limit. */
    private static final int KILLED = 137;
    /** The entrypoint of the pause image, which never exits. */
    private static final String PAUSE = "pause";

    /** An output line with its timestamp. */
    public record Line(Instant time, String text) {}

    /** Returns a container's command and arguments; empty if it runs the unknown entrypoint of its image. */
    public static List<String> words(JsonNode container) {
        List<String> words = Stream.of("command", "args").flatMap(field -> container.path(field).valueStream())
                .map(word -> word.asString("")).toList();
        String image = container.path("image").asString("");
        return words.isEmpty() && image.substring(image.lastIndexOf('/') + 1).split("[:@]")[0].equals(PAUSE)
                ? List.of(PAUSE)
                : words;
    }

    /**
     * Runs a container's command.
     *
     * @return null if the command depends on anything that is not simulated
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
        } catch (InterruptedException e) {
            output.now = output.end;
        } catch (IOException e) {
            throw new IllegalStateException("nothing is read or waited for", e);
        }
        output.endLine();
        return sandbox.isUnsupported()
                ? null
                : new CommandRun(List.copyOf(output.lines), Duration.between(started, output.now), exitCode);
    }

    /** Records the output and keeps the virtual time. */
    private static final class Output extends OutputStream implements ProgramTime {
        private final List<Line> lines = new ArrayList<>();
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        /** The upper bound of the virtual time. */
        private final Instant end;
        private Instant now;
        private int bytes;

        Output(Instant started) {
            this.now = started;
            this.end = started.plus(FOREVER);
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
