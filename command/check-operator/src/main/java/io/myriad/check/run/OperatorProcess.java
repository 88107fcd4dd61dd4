package io.myriad.check.run;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.check.model.SecretValues;
import io.myriad.local.process.ProcessIdentity;
import io.myriad.throwaway.Await;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The operator's command with its descendants. They end when this process does, however that happens. */
final class OperatorProcess {
    private static final int MAX_LINE_CHARACTERS = 64 << 10;
    private static final int SHOWN_CHARACTERS = 1000;
    private static final int SHOWN_LINES = 20;
    private static final Pattern COLOR = Pattern.compile("\\e\\[[\\d;:]*[mK]");
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(10);
    /** Finding descendants reads every process of the machine, so measurements do that at growing intervals up to this one. */
    private static final Duration MAX_SCAN_INTERVAL = Duration.ofSeconds(4);
    /** In a process group, children are found even if their parent has exited. macOS has no setsid, but Perl. */
    private static final String NEW_GROUP = """
            if command -v setsid > /dev/null; then exec setsid "$@"; fi
            if command -v perl > /dev/null; then exec perl -MPOSIX -e 'setsid; exec {$ARGV[0]} @ARGV or die "$ARGV[0]: $!\\n"' -- "$@"; fi
            exec "$@\"""";
    /** Kills a process and its group when the standard input ends. */
    private static final String WATCHDOG = "trap '' INT HUP TERM; read -r _; kill -s KILL -- \"-$0\" \"$0\"";

    private final Process process;
    private final Process watchdog;
    private final Thread reader;
    private final Deque<String> lastLines = new ArrayDeque<>();
    private final StringBuilder incompleteLine = new StringBuilder();
    private final long startNanos = System.nanoTime();
    private long nextScanNanos = startNanos;
    private List<ProcessIdentity> measured = List.of();

    private OperatorProcess(Process process, Process watchdog, Consumer<String> log) {
        this.process = process;
        this.watchdog = watchdog;
        this.reader = Thread.ofPlatform().daemon().name("operator-output").unstarted(() -> readOutput(log));
    }

    /** Starts the command, and passes each line of its standard output and error to {@code log}. */
    static OperatorProcess start(Launch launch, Consumer<String> log) throws IOException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c",
                NEW_GROUP, "sh"));
        command.addAll(launch.command());
        ProcessBuilder builder = new ProcessBuilder(command).directory(launch.directory().toFile())
                .redirectInput(new File("/dev/null")).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(launch.environment());
        Process process = builder.start();
        try {
            OperatorProcess started = new OperatorProcess(process,
                    new ProcessBuilder("/bin/sh", "-c", WATCHDOG, Long.toString(process.pid()))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectErrorStream(true).start(),
                    log);
            started.reader.start();
            return started;
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private void readOutput(Consumer<String> log) {
        try (BufferedReader in = process.inputReader(UTF_8)) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                append((char) next).ifPresent(log);
            }
            append('\n').ifPresent(log);
        } catch (IOException e) {
            // Killing the process closes its output.
        }
    }

    /** Returns the line that this character completes. */
    private synchronized Optional<String> append(char character) {
        if (character != '\n') {
            if (incompleteLine.length() < MAX_LINE_CHARACTERS) {
                incompleteLine.append(character);
            }
            return Optional.empty();
        }
        Optional<String> line = Optional.of(withoutColors(incompleteLine).stripTrailing())
                .filter(text -> !text.isEmpty());
        incompleteLine.setLength(0);
        line.ifPresent(lastLines::add);
        if (lastLines.size() > SHOWN_LINES) {
            lastLines.removeFirst();
        }
        return line;
    }

    private static String withoutColors(CharSequence text) {
        return COLOR.matcher(text).replaceAll("");
    }

    boolean isAlive() { return process.isAlive(); }

    /** Returns a sentence that introduces the last lines of the output, and those lines. */
    synchronized String describeOutput(SecretValues secrets) {
        List<String> lines = Stream.concat(lastLines.stream(), withoutColors(incompleteLine).lines()).toList();
        return lines.isEmpty()
                ? "It printed nothing."
                : lines.stream().map(line -> secrets.quote(line, SHOWN_CHARACTERS))
                        .collect(Collectors.joining("\n  ", "Its last output:\n  ", ""));
    }

    /** Describes a process that has exited by itself. */
    String describeExit(SecretValues secrets) throws InterruptedException {
        reader.join(Duration.ofSeconds(1));
        return "the operator exited with code " + process.exitValue() + ". " + describeOutput(secrets);
    }

    long memoryBytes() {
        return measuredTree().stream().mapToLong(each -> each.anonymousBytes().orElse(0)).sum();
    }

    Duration cpuTime() {
        return measuredTree().stream().map(ProcessIdentity::cpuTime).reduce(Duration.ZERO,
                Duration::plus);
    }

    private List<ProcessIdentity> measuredTree() {
        long now = System.nanoTime();
        if (now - nextScanNanos >= 0) {
            measured = tree();
            nextScanNanos = now + Math.min(now - startNanos, MAX_SCAN_INTERVAL.toNanos());
        }
        return measured;
    }

    private List<ProcessIdentity> tree() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).map(ProcessIdentity::new).toList();
    }

    /** Sends SIGKILL to all processes, and returns them. */
    List<ProcessIdentity> kill() {
        List<ProcessIdentity> killed = tree();
        killed.forEach(ProcessIdentity::kill);
        return killed;
    }

    /** Kills all processes, and returns when they have released their ports. */
    void stop() throws IOException, InterruptedException {
        List<ProcessIdentity> killed = kill();
        watchdog.getOutputStream().close();
        watchdog.waitFor(EXIT_LIMIT);
        process.waitFor(EXIT_LIMIT);
        Await.until("the operator still runs", () -> killed.stream().noneMatch(ProcessIdentity::isAlive));
    }
}
