package io.myriad.local.process;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * One particular process. A later process that reuses the PID has another identity, and is never signalled.
 *
 * <p>Within this JVM, the handle guarantees that. In a PID file, the process's birth does: an opaque string that only
 * the supervisor's script computes.
 *
 * @param handle the JDK's handle of the process
 */
public record ProcessIdentity(ProcessHandle handle) {
    private static final Path PROC = Path.of("/proc");
    /** Tests set the variable to take the branches for macOS on Linux, here and in the script. */
    private static final boolean HAS_PROC = System.getenv("MYRIAD_TEST_NO_PROC") == null
            && Files.exists(PROC.resolve("self/stat"));
    /** The directory of macOS's lsof is missing from the PATH of cron jobs. */
    private static final String LSOF = Files.exists(Path.of("/usr/sbin/lsof")) ? "/usr/sbin/lsof" : "lsof";
    /** Field indexes after the command name (proc_pid_stat(5), fields 3 and 20). */
    private static final int STATE_FIELD = 0;
    private static final int THREADS_FIELD = 17;

    /**
     * Returns the process of a PID file, if it is still running. Its working directory is that of the file; otherwise
     * the file was copied from a running cluster, and is ignored.
     */
    static Optional<ProcessIdentity> readAlive(Path pidFile) throws IOException {
        String[] words;
        Optional<ProcessIdentity> process;
        try {
            words = Files.readString(pidFile).strip().split(" ", 2);
            process = words.length == 2 ? of(Long.parseLong(words[0])) : Optional.empty();
        } catch (NoSuchFileException e) {
            // A supervisor removes its file when it exits, which may be at any moment.
            return Optional.empty();
        } catch (NumberFormatException e) {
            throw new IOException(pidFile + " does not hold a pid", e);
        }
        return process.isPresent() && process.get().matches(words[1], pidFile.resolveSibling("."))
                ? process
                : Optional.empty();
    }

    private boolean matches(String birth, Path directory) throws IOException {
        return output("/bin/sh", "-c", Supervisor.script(), "supervisor.sh", "", "", "birth", Long.toString(pid()))
                .equals(birth) && runsIn(directory).orElse(true);
    }

    /** Returns the identity of the process that currently has this PID. */
    public static Optional<ProcessIdentity> of(long pid) {
        return ProcessHandle.of(pid).map(ProcessIdentity::new).filter(ProcessIdentity::isAlive);
    }

    public long pid() {
        return handle.pid();
    }

    /** Whether this exact process is still running. Unlike its handle, this does not count a zombie. */
    public boolean isAlive() {
        try {
            return !hasExited(Files.readString(PROC.resolve(pid() + "/stat"))) && handle.isAlive();
        } catch (IOException e) {
            // On macOS, launchd reaps orphans at once.
            return handle.isAlive();
        }
    }

    /** Whether this is the process's working directory; empty if that is unknown or no longer exists. */
    private Optional<Boolean> runsIn(Path directory) {
        try {
            Path actual = HAS_PROC
                    ? Files.readSymbolicLink(PROC.resolve(pid() + "/cwd"))
                    : fileIn(output(LSOF, "-a", "-d", "cwd", "-Fn", "-p", Long.toString(pid())));
            return Optional.of(Files.isSameFile(actual, directory));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the file in the output of {@code lsof -Fn}, which writes each byte outside ASCII as {@code \xNN}. */
    static Path fileIn(String lsof) throws IOException {
        String name = lsof.lines().filter(line -> line.startsWith("n")).findFirst()
                .orElseThrow(() -> new IOException("lsof names no file")).substring(1);
        return Path.of(URLDecoder.decode(
                name.replace("%", "%25").replace("+", "%2B").replaceAll("\\\\x(\\p{XDigit}{2})", "%$1"), UTF_8));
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
        handle.destroy();
    }

    /** Sends SIGKILL if the process is still running. */
    public void kill() {
        handle.destroyForcibly();
    }

    /** Returns the process's CPU time so far; zero if it has exited. */
    public Duration cpuTime() {
        if (HAS_PROC) {
            return handle.info().totalCpuDuration().orElse(Duration.ZERO);
        }
        // On macOS, the JDK knows only the CPU time of its own process.
        try {
            return timeIn(ps("time="));
        } catch (IOException | NumberFormatException e) {
            return Duration.ZERO;
        }
    }

    /** Parses a CPU time of {@code ps}, such as {@code 61:02.50}. */
    static Duration timeIn(String ps) {
        double seconds = Stream.of(ps.split(":")).mapToDouble(Double::parseDouble).reduce(0,
                (larger, part) -> larger * 60 + part);
        return Duration.ofMillis(Math.round(seconds * 1000));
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
                for (String line : Files.readAllLines(PROC.resolve(pid() + "/" + file))) {
                    if (line.startsWith(field)) {
                        return OptionalLong.of(Long.parseLong(line.replaceAll("\\D", "")) * 1024);
                    }
                }
                return OptionalLong.empty();
            }
            String kibibytes = ps("rss=");
            return kibibytes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(kibibytes) * 1024);
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Whether a line of {@code /proc/PID/stat} is that of a process that has exited.
     *
     * <p>The main thread of a killed process may be a zombie while its other threads are still exiting, and its ports,
     * files and locks stay in use until the last one has. So it counts as exited only when its main thread is a zombie
     * and the only thread.
     */
    static boolean hasExited(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return fields[STATE_FIELD].equals("X")
                || fields[STATE_FIELD].equals("Z") && Integer.parseInt(fields[THREADS_FIELD]) <= 1;
    }

    private String ps(String column) throws IOException {
        return output("ps", "-o", column, "-p", Long.toString(pid()));
    }

    /** Runs a command and returns its standard output. It ignores interrupts, since cleanup after one needs it. */
    private static String output(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("LC_ALL", "C");
        Process process = builder.start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new IOException(
                        "cannot inspect a process: " + command[0] + " exited with " + process.exitValue());
            }
            return text.strip();
        }
    }
}
