package io.myriad.check.run;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.local.process.ProcessIdentity;
import io.myriad.throwaway.Await;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The operator's command with its descendants. They end when this process does, however that happens. */
final class OperatorProcess {
    private static final int OUTPUT_BYTES = 16 << 10;
    private static final int SHOWN_LINES = 20;
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(10);
    /** Kills a process and its group when the standard input ends. */
    private static final String WATCHDOG = "trap '' INT HUP TERM; read -r _; kill -s KILL -- \"-$0\" \"$0\"";

    private final Process process;
    private final Process watchdog;
    private final Thread reader;
    private final StringBuilder output = new StringBuilder();

    private OperatorProcess(Process process, Process watchdog) {
        this.process = process;
        this.watchdog = watchdog;
        this.reader = Thread.ofPlatform().daemon().name("operator-output").unstarted(this::readOutput);
    }

    static OperatorProcess start(Launch launch) throws IOException {
        // In a process group of its own, children are found even if their parent has exited. macOS has no setsid.
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c",
                "if command -v setsid > /dev/null; then exec setsid \"$@\"; fi; exec \"$@\"", "sh"));
        command.addAll(launch.command());
        ProcessBuilder builder = new ProcessBuilder(command).directory(launch.directory().toFile())
                .redirectInput(new File("/dev/null")).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(launch.environment());
        Process process = builder.start();
        try {
            OperatorProcess started = new OperatorProcess(process,
                    new ProcessBuilder("/bin/sh", "-c", WATCHDOG, Long.toString(process.pid()))
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectErrorStream(true).start());
            started.reader.start();
            return started;
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    private void readOutput() {
        char[] buffer = new char[OUTPUT_BYTES];
        try (BufferedReader in = process.inputReader(UTF_8)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                synchronized (output) {
                    output.append(buffer, 0, count).delete(0, Math.max(0, output.length() - OUTPUT_BYTES));
                }
            }
        } catch (IOException e) {
            // Killing the process closes its output.
        }
    }

    boolean isAlive() { return process.isAlive(); }

    /** Returns the end of the standard output and error. */
    List<String> output() {
        synchronized (output) {
            return output.toString().lines().filter(line -> !line.isBlank()).toList();
        }
    }

    /** Returns a sentence that introduces the last lines of the output, and those lines. */
    String describeOutput() {
        List<String> lines = output();
        return lines.isEmpty()
                ? "It printed nothing."
                : lines.stream().skip(Math.max(0, lines.size() - SHOWN_LINES))
                        .collect(Collectors.joining("\n  ", "Its last output:\n  ", ""));
    }

    /** Describes a process that has exited by itself. */
    String describeExit() throws InterruptedException {
        reader.join(Duration.ofSeconds(1));
        return "the operator exited with code " + process.exitValue() + ". " + describeOutput();
    }

    long residentBytes() {
        return tree().stream().flatMap(each -> ProcessIdentity.of(each.pid()).stream())
                .mapToLong(each -> each.residentBytes().orElse(0)).sum();
    }

    Duration cpuTime() {
        return tree().stream().flatMap(each -> each.info().totalCpuDuration().stream()).reduce(Duration.ZERO,
                Duration::plus);
    }

    private List<ProcessHandle> tree() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
    }

    /** Sends SIGKILL to all processes, and returns them. */
    List<ProcessIdentity> kill() {
        List<ProcessIdentity> killed = tree().stream().flatMap(each -> ProcessIdentity.of(each.pid()).stream())
                .toList();
        killed.forEach(ProcessIdentity::kill);
        return killed;
    }

    /** Kills all processes, and returns when they have released their ports. */
    void stop() throws IOException, InterruptedException {
        List<ProcessIdentity> killed = kill();
        watchdog.getOutputStream().close();
        watchdog.waitFor(EXIT_LIMIT);
        Await.until("the operator still runs", () -> killed.stream().noneMatch(ProcessIdentity::isAlive));
    }
}
