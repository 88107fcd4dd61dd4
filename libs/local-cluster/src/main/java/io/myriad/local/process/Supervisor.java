package io.myriad.local.process;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.myriad.control.kubeconfig.ProgramPath;
import io.myriad.files.TextFile;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Controls the supervisor of a cluster's processes: a detached shell script ({@code supervisor.sh}) with a watcher for
 * each process. They communicate through small files.
 *
 * <p>Stopping does not depend on the supervisor, since every process writes its own PID file. First a file is created
 * that prevents restarts, then the supervisor, the watchers and the processes are stopped, so that nothing is left even
 * after a crash of the supervisor.
 *
 * <p>All of these processes have the run directory as their working directory. A PID file that names any other process
 * was copied from a running cluster, and is ignored.
 *
 * <p>The caller holds the cluster's lock.
 */
public final class Supervisor {
    private static final String SCRIPT = "supervisor.sh";
    private static final String STOPPED = "stopped";
    private static final String COMMAND = ".command";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    /** The shells need no cleanup on SIGTERM, so a short grace period suffices. */
    private static final Duration SHELL_GRACE = Duration.ofSeconds(2);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);
    private static final Duration RESTART_LIMIT = Duration.ofSeconds(60);

    private final Path runDirectory;
    private final Path logDirectory;

    /**
     * Creates a handle for a supervisor, which need not be running.
     *
     * @param runDirectory the directory of its files
     * @param logDirectory the directory of the processes' logs
     */
    public Supervisor(Path runDirectory, Path logDirectory) {
        this.runDirectory = runDirectory;
        this.logDirectory = logDirectory;
    }

    /** Sets a process's command line, which takes effect at its next start. */
    public void define(String name, List<String> command) throws IOException {
        TextFile.replace(runDirectory.resolve(name + COMMAND), commandLine(command));
    }

    /** Whether a process's command line contains the given argument. */
    public boolean isDefinedWith(String name, String word) throws IOException {
        Path file = runDirectory.resolve(name + COMMAND);
        return Files.exists(file) && Files.readString(file).contains(shellWord(word));
    }

    /** Whether a file was modified after a process's command line was set. */
    public boolean isDefinedBefore(String name, Path file) throws IOException {
        return Files.getLastModifiedTime(runDirectory.resolve(name + COMMAND))
                .compareTo(Files.getLastModifiedTime(file)) < 0;
    }

    private static String commandLine(List<String> command) {
        return command.stream().map(Supervisor::shellWord).collect(Collectors.joining(" ", "exec ", "\n"));
    }

    /** Returns the sorted names of the defined processes. */
    public List<String> names() throws IOException {
        return namesWith(COMMAND);
    }

    /** Starts all defined processes: launches the supervisor, or signals a running one to rescan its files. */
    public void start() throws IOException {
        Files.deleteIfExists(runDirectory.resolve(STOPPED));
        Optional<ProcessIdentity> supervisor = supervisor();
        if (supervisor.isPresent()) {
            new ProcessBuilder("sh", "-c", "kill -USR1 " + supervisor.get().pid()).start();
            return;
        }
        for (String file : pidFiles()) {
            // Delete PID files left by a power failure or a copy, so that the script does not adopt those processes.
            if (running(file).isEmpty()) {
                Files.deleteIfExists(runDirectory.resolve(file));
            }
        }
        Path script = runDirectory.resolve(SCRIPT);
        // A new file, since shells that remain of an earlier supervisor may still read the old one.
        TextFile.replace(script, script());
        // Signals for the caller's process group must not reach the cluster. macOS has no setsid, and its nohup keeps
        // the group and fails in some sessions without a console, so bash's job control creates one there.
        List<String> command = new ArrayList<>(
                isOnPath("setsid") ? List.of("setsid") : List.of("bash", "-c", "set -m; \"$@\" &", "bash"));
        command.addAll(List.of("sh", script.toString(), runDirectory.toString(), logDirectory.toString(), "supervise"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.directory(runDirectory.toFile());
        builder.redirectInput(new File("/dev/null"));
        builder.redirectOutput(ProcessBuilder.Redirect.appendTo(logDirectory.resolve("supervisor.log").toFile()));
        builder.redirectErrorStream(true);
        builder.start();
    }

    static String script() throws IOException {
        try (InputStream resource = Supervisor.class.getResourceAsStream(SCRIPT)) {
            return new String(Objects.requireNonNull(resource, SCRIPT).readAllBytes(), UTF_8);
        }
    }

    /** Returns the supervisor's process, if it is running. */
    public Optional<ProcessIdentity> supervisor() throws IOException {
        return running("supervisor.pid");
    }

    /** Returns the named process, if it is running. */
    public Optional<ProcessIdentity> process(String name) throws IOException {
        return running(name + ".pid");
    }

    private Optional<ProcessIdentity> running(String pidFile) throws IOException {
        return ProcessIdentity.readAlive(runDirectory.resolve(pidFile));
    }

    /** Whether any process, watcher or the supervisor is running. */
    public boolean isAnythingAlive() throws IOException {
        if (!Files.isDirectory(runDirectory)) {
            return false;
        }
        for (String file : pidFiles()) {
            if (running(file).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Stops all processes, including those left by a crashed supervisor.
     *
     * @param order the process names in stop order, in groups that stop together; other running processes stop last
     * @param grace how long each group may take before it is killed
     * @throws IOException if a process cannot be stopped; nothing is restarted even then
     */
    public void stop(List<List<String>> order, Duration grace) throws IOException {
        if (!Files.isDirectory(runDirectory)) {
            return;
        }
        forbidStarts();
        Optional<ProcessIdentity> supervisor = supervisor();
        end(supervisor.stream().toList(), SHELL_GRACE);
        List<ProcessIdentity> watchers = new ArrayList<>();
        for (String name : namesWith(".watcher")) {
            running(name + ".watcher").ifPresent(watchers::add);
        }
        end(watchers, SHELL_GRACE);
        awaitUnidentifiedShells();
        for (List<String> group : order) {
            endProcesses(group, grace);
        }
        endProcesses(namesWith(".pid"), grace);
        try (Stream<Path> files = Files.list(runDirectory)) {
            for (Path file : files.filter(file -> file.toString().matches(".*\\.(pid|watcher|requested|tmp)"))
                    .toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /**
     * Waits for the script's shells that have no PID file: subshells, and those that have only just been launched. They
     * start nothing any more, but still write files into a directory that the caller may be about to delete.
     */
    private void awaitUnidentifiedShells() throws IOException {
        List<String> arguments = List.of(runDirectory.resolve(SCRIPT).toString(), runDirectory.toString());
        Path directory = runDirectory.toRealPath();
        await(KILL_LIMIT, () -> ProcessHandle.allProcesses().noneMatch(process -> {
            ProcessHandle.Info info = process.info();
            // In the middle of execve(2), a process has no command line.
            return info.commandLine().isEmpty()
                    ? ProcessIdentity.hasWorkingDirectory(process.pid(), directory)
                    : info.arguments().map(List::of).orElse(List.of()).containsAll(arguments);
        }));
    }

    private void forbidStarts() throws IOException {
        try {
            Files.writeString(runDirectory.resolve(STOPPED), "");
        } catch (IOException e) {
            // Deleting works even on a full disk, and the next start defines all processes again.
            for (String name : names()) {
                Files.deleteIfExists(runDirectory.resolve(name + COMMAND));
            }
        }
    }

    /** Stops a process and removes its definition. */
    public void remove(String name, Duration grace) throws IOException {
        Files.deleteIfExists(runDirectory.resolve(name + COMMAND));
        endProcesses(List.of(name), grace);
        Files.deleteIfExists(runDirectory.resolve(name + ".pid"));
    }

    /**
     * Stops a process and waits until the supervisor has restarted it.
     *
     * @param reason the cause to record
     * @param grace how long it may take to shut down; zero kills it immediately
     * @throws IOException if it has not restarted after a minute
     */
    public void restart(String name, String reason, Duration grace) throws IOException {
        Optional<ProcessIdentity> before = process(name);
        if (before.isPresent()) {
            expectExit(name, reason);
            end(List.of(before.get()), grace);
        }
        boolean again = await(RESTART_LIMIT, () -> {
            try {
                return process(name).filter(now -> !Optional.of(now).equals(before)).isPresent();
            } catch (IOException e) {
                return false;
            }
        });
        if (!again) {
            throw new IOException(name + " was not restarted within " + RESTART_LIMIT.toSeconds() + " s");
        }
    }

    /** Makes a process's next exit count as requested rather than as a failure. */
    public void expectExit(String name, String reason) throws IOException {
        TextFile.replace(runDirectory.resolve(name + ".requested"), reason + "\n");
    }

    /** Returns the recorded process exits, oldest first. */
    public List<ProcessExit> exits() throws IOException {
        List<ProcessExit> exits = new ArrayList<>();
        for (String file : List.of("deaths.tsv.1", "deaths.tsv")) {
            Path path = logDirectory.resolve(file);
            if (Files.exists(path)) {
                try (Stream<String> lines = Files.lines(path)) {
                    lines.map(ProcessExit::parse).flatMap(Optional::stream).forEach(exits::add);
                }
            }
        }
        return exits;
    }

    private List<String> pidFiles() throws IOException {
        List<String> files = new ArrayList<>();
        for (String suffix : List.of(".pid", ".watcher")) {
            namesWith(suffix).forEach(name -> files.add(name + suffix));
        }
        return files;
    }

    private List<String> namesWith(String suffix) throws IOException {
        try (Stream<Path> files = Files.list(runDirectory)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(suffix))
                    .map(name -> name.substring(0, name.length() - suffix.length())).sorted().toList();
        }
    }

    private void endProcesses(List<String> names, Duration grace) throws IOException {
        List<ProcessIdentity> processes = new ArrayList<>();
        for (String name : names) {
            process(name).ifPresent(processes::add);
        }
        end(processes, grace);
    }

    private static void end(List<ProcessIdentity> processes, Duration grace) throws IOException {
        if (grace.isPositive()) {
            processes.forEach(ProcessIdentity::terminate);
            await(grace, () -> processes.stream().noneMatch(ProcessIdentity::isAlive));
        }
        processes.forEach(ProcessIdentity::kill);
        if (!await(KILL_LIMIT, () -> processes.stream().noneMatch(ProcessIdentity::isAlive))) {
            throw new IOException("cannot stop "
                    + processes.stream().filter(ProcessIdentity::isAlive).map(process -> "process " + process.pid())
                            .collect(Collectors.joining(", "))
                    + ": still running after SIGKILL");
        }
    }

    private static boolean await(Duration limit, BooleanSupplier condition) throws IOException {
        long deadlineNanos = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() >= deadlineNanos) {
                return false;
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for a process", e);
            }
        }
        return true;
    }

    /** Quotes a word for the shell. */
    public static String shellWord(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    private static boolean isOnPath(String program) {
        return ProgramPath.find(program, System.getenv().getOrDefault("PATH", "")).isPresent();
    }
}
