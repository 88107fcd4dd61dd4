package io.myriad.interpreter.shell;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.limit.Budget;
import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileSystem;
import io.myriad.interpreter.shell.file.Mount;
import io.myriad.interpreter.shell.file.Volume;
import io.myriad.interpreter.shell.process.ContainerInfo;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.ProgramTime;
import io.myriad.interpreter.shell.process.Sandbox;

/** Runs each script as a session in a new busybox container. Sleeping takes no real time. */
public final class TestShell {
    /** A work limit that no script reaches unless it is endless. */
    static final long WORK_MAX = 100_000_000;

    private static final Instant START = Instant.parse("2026-01-02T03:04:05Z");

    record Result(int exitCode, String out, String err) {}

    private TestShell() {}

    /** Runs a script without input. */
    static Result exec(String script) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = exec(new Budget(WORK_MAX), new byte[0], out, err, script);
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs a script without input, and discards its output. */
    static int exec(Budget budget, String script) throws IOException, InterruptedException {
        return exec(budget, new byte[0], script);
    }

    /** Runs a script, and discards its output. */
    public static int exec(Budget budget, byte[] input, String script) throws IOException, InterruptedException {
        return exec(budget, input, OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), script);
    }

    private static int exec(Budget budget, byte[] input, OutputStream out, OutputStream err, String script)
            throws IOException, InterruptedException {
        Sandbox sandbox = new Sandbox(new Busybox(), TestShell::files, new SkippingTime(), new SplittableRandom(1),
                budget, Sandbox.Mode.SESSION);
        return Launcher.runSession(
                Invocation.of(sandbox, List.of("sh", "-c", script), new ByteArrayInputStream(input), out, err, false));
    }

    private static FileSystem files(Sandbox process) {
        Volume initial = new Volume(bytes -> true);
        Volume written = new Volume(bytes -> true);
        List.of("/dev", "/etc", "/root", "/tmp").forEach(path -> initial.add(path, FileEntry.directory(0)));
        return new FileSystem(List.of(new Mount("", "", Mount.Kind.BUSYBOX, false, () -> initial, () -> written)),
                new FileSystem.View(0, 0, true), process, process.budget);
    }

    /** Unlike {@code VirtualTime}, it does not have endless loops recognized: they run to the limit, as in a session. */
    private static final class SkippingTime implements ProgramTime {
        private Instant now = START;

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public void sleep(Duration duration) {
            now = now.plus(duration);
        }
    }

    private static final class Busybox implements ContainerInfo {
        @Override
        public boolean isShared() { return false; }

        @Override
        public String hostname() {
            return "host";
        }

        @Override
        public boolean isBusybox() { return true; }

        @Override
        public boolean isOfficialBusybox() { return true; }

        @Override
        public boolean hasUnknownImage() {
            return false;
        }

        @Override
        public boolean lacksProgram(String name, Supplier<@Nullable String> searchPath) {
            return false;
        }

        @Override
        public String workingDirectory() {
            return "/";
        }

        @Override
        public boolean hasUnknownWorkingDirectory() {
            return false;
        }

        @Override
        public boolean hasReadOnlyRoot() {
            return false;
        }

        @Override
        public long userId() {
            return -1;
        }

        @Override
        public long groupId() {
            return -1;
        }

        @Override
        public List<Long> groups() {
            return List.of(0L);
        }

        @Override
        public Map<String, String> environment() {
            return new LinkedHashMap<>(Map.of("HOME", "/root"));
        }

        @Override
        public Map<String, String> serviceVariables() {
            return Map.of();
        }

        @Override
        public @Nullable String implicitVariable(String name) {
            return null;
        }

        @Override
        public boolean mayHaveOtherVariables() {
            return false;
        }
    }
}
