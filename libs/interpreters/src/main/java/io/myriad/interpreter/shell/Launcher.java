package io.myriad.interpreter.shell;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.myriad.interpreter.shell.file.FileEntry;
import io.myriad.interpreter.shell.file.FileException;
import io.myriad.interpreter.shell.file.FilePaths;
import io.myriad.interpreter.shell.file.Mount;
import io.myriad.interpreter.shell.process.ExitStatus;
import io.myriad.interpreter.shell.process.Invocation;
import io.myriad.interpreter.shell.process.JumpException;
import io.myriad.interpreter.shell.process.NotSimulatedException;
import io.myriad.interpreter.shell.process.Placeholder;
import io.myriad.interpreter.shell.process.Program;
import io.myriad.interpreter.shell.process.ProgramTime;
import io.myriad.interpreter.shell.process.Sandbox;
import io.myriad.interpreter.shell.process.ShellException;

/** Finds and runs a program. In a prediction, one that is not simulated is assumed to succeed at once. */
public final class Launcher {
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;
    private static final int FIRST_LINE_BYTES_MAX = 128;
    /** The paths at which images have the standard programs. Elsewhere, as in {@code /test}, a name may mean another. */
    private static final Pattern STANDARD_PATH = Pattern
            .compile("(/busybox/|(/usr)?/s?bin/)?[^/]*|(/usr/local/s?bin)?/(pause|sleep|(ba|da|a)?sh)");
    /** The further directories in which a session finds them. */
    private static final Pattern SESSION_PATH = Pattern.compile("(/usr/local/s?bin)?/[^/]*");
    private static final Pattern SHELL_SCRIPT = Pattern.compile("#! ?[/a-z]*(/|env )(ba|da|a)?sh\\b[ \\t]*(-[a-z]+)?");
    /** Programs that cope with arguments that are not known. */
    private static final Set<String> TOLERANT = Set.of("echo", "printf", "true", "false", "tail", "env", "timeout",
            "sleep",
            "sh",
            "bash", "ash", "dash");
    private static final Set<String> CONDITIONS = Set.of("test", "[", "[[", "grep", "expr");
    private static final Set<String> READ_ONLY = Set.of("cat", "ls", "head", "tail", "wc", "base64", "date", "seq",
            "printf", "sleep", "id", "whoami", "hostname");

    private Launcher() {}

    /** Runs the first program of a session, and returns its exit code. */
    public static int runSession(Invocation invocation) throws IOException, InterruptedException {
        try {
            return run(invocation);
        } catch (JumpException e) {
            return e.value();
        } catch (ShellException | FileException e) {
            return 1;
        }
    }

    /** Runs a program and returns its {@link ExitStatus}. */
    public static int run(Invocation invocation) throws IOException, InterruptedException {
        Sandbox sandbox = invocation.sandbox();
        String path = invocation.name();
        boolean standard = STANDARD_PATH.matcher(path).matches()
                || (!sandbox.predicts() && SESSION_PATH.matcher(path).matches());
        String name = standard ? path.substring(path.lastIndexOf('/') + 1) : "";
        sandbox.enter(1);
        try {
            sandbox.require(path);
            if (sandbox.predicts() && sandbox.container.isOfficialBusybox()
                    && busyboxLacks(invocation, name)) {
                return invocation.fail(NOT_FOUND, "not found");
            }
            Program program = Programs.TABLE.get(name);
            if (program == null && sandbox.predicts() && idles(name, invocation.arguments())) {
                sandbox.assume("program \"" + path + "\"");
                sandbox.sleep(ProgramTime.FOREVER);
            }
            if (program == null) {
                return runFile(invocation);
            }
            if (!TOLERANT.contains(name)) {
                invocation.arguments().forEach(sandbox::require);
            }
            return program.run(invocation);
        } catch (NotSimulatedException e) {
            return assumeSuccess(invocation, name);
        } catch (ShellException e) {
            return invocation.fail(1, e.problem());
        } catch (FileException e) {
            return invocation.fail(1, "write error: " + e.reason());
        } finally {
            sandbox.leave(1);
        }
    }

    /** Whether a program that is not simulated is known to run until it is stopped. */
    private static boolean idles(String name, List<String> arguments) {
        return switch (name) {
            case "watch" -> true;
            case "top" -> arguments.stream().noneMatch(argument -> argument.contains("n"));
            case "httpd" -> arguments.contains("-f");
            default -> false;
        };
    }

    /** Runs a shell script by its path. */
    private static int runFile(Invocation invocation) throws IOException, InterruptedException {
        String path = invocation.name();
        if (path.contains("/") && invocation.sandbox().predicts() && lacksPermission(invocation)) {
            return invocation.fail(NOT_EXECUTABLE, "Permission denied");
        }
        List<String> words = path.contains("/") ? interpreter(invocation) : null;
        if (words != null) {
            words.add(path);
            words.addAll(invocation.arguments());
            return ShellProgram.run(invocation.replacedWith(words, invocation.environment(), invocation.init()));
        }
        Sandbox sandbox = invocation.sandbox();
        String what = "program \"" + path + "\"";
        if (sandbox.predicts() && !path.contains("/") && busyboxLacks(invocation, path)) {
            sandbox.assume(what); // another vendor's busybox may have it
            return invocation.fail(NOT_FOUND, "not found");
        }
        sandbox.unsupported(what);
        String message = "exec: \"" + path + "\": executable file not found in $PATH. Simulated containers know "
                + String.join(", ", Programs.names()) + "\n";
        invocation.budget().spend(message.length());
        invocation.err().write(Sandbox.bytes(message));
        return NOT_FOUND;
    }

    /** Whether the image is busybox, and neither it nor a volume nor an earlier command can have the program. */
    private static boolean busyboxLacks(Invocation invocation, String name) {
        Sandbox sandbox = invocation.sandbox();
        return sandbox.container.isBusybox() && !name.isEmpty() && sandbox.assumption().isEmpty()
                && sandbox.container.lacksProgram(name, () -> invocation.environment().get().get("PATH"))
                && invocation.files().peek(FilePaths.absolute("/bin", invocation.name())) == null;
    }

    /** Only in volumes of API objects is the mode of a file certain, since {@code chmod} is not simulated. */
    private static boolean lacksPermission(Invocation invocation) {
        String path = invocation.absolute(invocation.name());
        FileEntry file = invocation.files().peek(path);
        return file != null && !file.isExecutable() && invocation.files().system().kind(path) == Mount.Kind.PROJECTED;
    }

    /** Returns the shell and its options if the program is a shell script, otherwise null. */
    private static @Nullable List<String> interpreter(Invocation invocation) throws IOException {
        String absolute = invocation.absolute(invocation.name());
        FileEntry file = invocation.files().peek(absolute);
        if (file == null && invocation.files().unknownAt(absolute).equals(Placeholder.PER_POD)) {
            invocation.sandbox().require(Placeholder.PER_POD);
        }
        if (file == null || file.isDirectory()) {
            return null;
        }
        String start = new String(file.open().readNBytes(FIRST_LINE_BYTES_MAX), StandardCharsets.UTF_8);
        var line = SHELL_SCRIPT.matcher(start);
        if (!line.lookingAt()) {
            return null;
        }
        String shell = "ba".equals(line.group(2)) ? "bash" : "sh";
        return new ArrayList<>(line.group(3) == null ? List.of(shell) : List.of(shell, line.group(3)));
    }

    private static int assumeSuccess(Invocation invocation, String name) throws IOException {
        if (!name.equals("test") && !name.startsWith("[")) {
            invocation.print(Placeholder.UNKNOWN);
        }
        if (CONDITIONS.contains(name)) {
            return ExitStatus.UNDECIDED;
        }
        if (!READ_ONLY.contains(name)) {
            invocation.files().markUnknownWrites();
            for (String argument : invocation.arguments()) {
                invocation.files().markUnknownContent(invocation.absolute(argument));
            }
        }
        return ExitStatus.ASSUMED;
    }
}
