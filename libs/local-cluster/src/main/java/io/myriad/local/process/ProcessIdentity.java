package io.myriad.local.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Uniquely identifies a process by its PID and kernel start time. A later process that reuses the PID has another
 * identity, and is never signalled.
 *
 * <p>The start time comes from {@code /proc/PID/stat} where available (ticks since boot, unaffected by clock changes),
 * otherwise from {@code ps}. The supervisor's script reads it in the same way.
 *
 * @param pid the process ID
 * @param birth its start time, as an opaque string
 */
public record ProcessIdentity(long pid, String birth) {
    private static final Path PROC = Path.of("/proc");
    private static final boolean HAS_PROC = Files.exists(PROC.resolve("self/stat"));
    /** Field indexes after the command name, starting with the state at 0 (proc_pid_stat(5), fields 3, 20 and 22). */
    private static final int STATE_FIELD = 0;
    private static final int THREADS_FIELD = 17;
    private static final int START_TIME_FIELD = 19;
    private static final long COMMAND_LIMIT_SECONDS = 5;

    /** Reads a PID file. Returns empty if it does not exist. The process may have exited. */
    public static Optional<ProcessIdentity> read(Path pidFile) throws IOException {
        try {
            String[] words = Files.readString(pidFile).strip().split(" ", 2);
            return words.length == 2
                    ? Optional.of(new ProcessIdentity(Long.parseLong(words[0]), words[1]))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            // A supervisor removes its file when it exits, which may be at any moment.
            return Optional.empty();
        } catch (NumberFormatException e) {
            throw new IOException(pidFile + " does not hold a pid", e);
        }
    }

    /** Reads a PID file, and returns its process only if it is still running. */
    public static Optional<ProcessIdentity> readAlive(Path pidFile) throws IOException {
        return read(pidFile).filter(ProcessIdentity::isAlive);
    }

    /** Returns the identity of the process that currently has this PID. */
    public static Optional<ProcessIdentity> of(long pid) {
        return birthOf(pid).map(birth -> new ProcessIdentity(pid, birth));
    }

    /** Whether this exact process is still running. */
    public boolean isAlive() {
        return birthOf(pid).filter(birth::equals).isPresent();
    }

    /** Whether the process's working directory is known, exists, and differs from the given one. */
    boolean runsOutside(Path directory) {
        try {
            Optional<Path> actual = HAS_PROC
                    ? Optional.of(Files.readSymbolicLink(PROC.resolve(pid + "/cwd")))
                    : output("lsof", "-a", "-d", "cwd", "-Fn", "-p", Long.toString(pid)).lines()
                            .filter(line -> line.startsWith("n")).map(line -> Path.of(line.substring(1))).findFirst();
            return actual.isPresent() && !Files.isSameFile(actual.get(), directory);
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether {@code /proc} shows that a process has the directory with this real path as its working directory. */
    static boolean hasWorkingDirectory(long pid, Path directory) {
        try {
            return Files.readSymbolicLink(PROC.resolve(pid + "/cwd")).equals(directory);
        } catch (IOException e) {
            return false;
        }
    }

    /** Sends SIGTERM if the process is still running. */
    public void terminate() {
        if (isAlive()) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
        }
    }

    /** Sends SIGKILL if the process is still running. */
    public void kill() {
        if (isAlive()) {
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /** Returns the process's resident memory; empty if it has exited. */
    public OptionalLong residentBytes() {
        return memory("status", "VmRSS:");
    }

    /** Like {@link #residentBytes}, but on Linux without mapped files, which the kernel can evict at a memory limit. */
    public OptionalLong anonymousBytes() {
        OptionalLong anonymous = memory("status", "RssAnon:");
        return anonymous.isPresent() ? anonymous : residentBytes();
    }

    /**
     * Like {@link #residentBytes}, but on Linux a page that several processes map is divided among them, so that the
     * figures of processes can be added.
     */
    public OptionalLong proportionalBytes() {
        OptionalLong proportional = memory("smaps_rollup", "Pss:");
        return proportional.isPresent() ? proportional : residentBytes();
    }

    private OptionalLong memory(String file, String field) {
        if (!isAlive()) {
            return OptionalLong.empty();
        }
        try {
            if (HAS_PROC) {
                for (String line : Files.readAllLines(PROC.resolve(pid + "/" + file))) {
                    if (line.startsWith(field)) {
                        return OptionalLong.of(Long.parseLong(line.replaceAll("\\D", "")) * 1024);
                    }
                }
                return OptionalLong.empty();
            }
            String kibibytes = ps("rss=", pid);
            return kibibytes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(kibibytes) * 1024);
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    private static Optional<String> birthOf(long pid) {
        try {
            if (!HAS_PROC) {
                String start = ps("lstart=", pid);
                return start.isEmpty() ? Optional.empty() : Optional.of(start.replaceAll(" +", "-"));
            }
            return birthIn(Files.readString(PROC.resolve(pid + "/stat")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a process's start time from its {@code /proc/PID/stat} line; empty if it has exited.
     *
     * <p>The main thread of a killed process may be a zombie while its other threads are still exiting, and its ports,
     * files and locks stay in use until the last one has. So it counts as exited only when its main thread is a zombie
     * and the only thread.
     */
    static Optional<String> birthIn(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        boolean ended = fields[STATE_FIELD].equals("X")
                || fields[STATE_FIELD].equals("Z") && Integer.parseInt(fields[THREADS_FIELD]) <= 1;
        return ended ? Optional.empty() : Optional.of(fields[START_TIME_FIELD]);
    }

    private static String ps(String column, long pid) throws IOException {
        return output("ps", "-o", column, "-p", Long.toString(pid));
    }

    /** Runs a command and returns its output; empty if it fails. */
    private static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), UTF_8);
            return process.waitFor(COMMAND_LIMIT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0
                    ? text.strip()
                    : "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
