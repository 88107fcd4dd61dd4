package io.myriad.throwaway;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A run of one of the user's programs, with its output in files. Closing it ends the program. */
public final class Invocation implements AutoCloseable {
    /** The time limit of a program that renders or downloads. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final String name;
    private final Process process;
    private final Path output;
    private final Path errors;

    /**
     * Starts a program without standard input.
     *
     * @param scratch the directory for its output
     * @param purpose the sentence that says why the program is needed
     * @throws UserError if it cannot be started
     */
    public Invocation(ProcessBuilder program, Path scratch, String purpose) throws IOException {
        this.name = program.command().getFirst();
        this.output = Files.createTempFile(Files.createDirectories(scratch), name, ".out");
        this.errors = Files.createTempFile(scratch, name, ".err");
        try {
            this.process = program.redirectInput(new File("/dev/null")).redirectOutput(output.toFile())
                    .redirectError(errors.toFile()).start();
        } catch (IOException e) {
            throw new UserError(purpose + ", but " + name + " is not on the PATH; install it",
                    new NotStartedException(e));
        }
    }

    /** Whether an error is about a program that is not installed, rather than about its input. */
    public static boolean isNotInstalled(Exception error) {
        return error.getCause() instanceof NotStartedException;
    }

    private static final class NotStartedException extends IOException {
        private static final long serialVersionUID = 1;

        NotStartedException(IOException cause) {
            super(cause);
        }
    }

    /** Returns whether the program ends within some time. */
    public boolean endsWithin(Duration time) throws InterruptedException {
        return process.waitFor(time);
    }

    /** Waits for the end of the program, and returns whether it has succeeded. */
    public boolean succeeds() throws InterruptedException {
        if (!endsWithin(LIMIT)) {
            throw new UserError(name + " did not end within " + LIMIT.toMinutes()
                    + " minutes; check whether it waits for the network");
        }
        return process.exitValue() == 0;
    }

    /**
     * Waits for the end of the program, and returns its output.
     *
     * @param failure the start of the error message if it fails
     */
    public String result(String failure) throws IOException, InterruptedException {
        if (!succeeds()) {
            throw new UserError(failure + ": " + cause());
        }
        return output();
    }

    public String output() throws IOException {
        return new String(Files.readAllBytes(output), UTF_8);
    }

    /** Returns the lines of its standard error. */
    public List<String> errors() throws IOException {
        return new String(Files.readAllBytes(errors), UTF_8).lines().map(String::strip).filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns the program's error message in one line, without the warnings before it. */
    public String cause() throws IOException {
        Pattern start = Pattern.compile("^([Ee]rror|fatal): ");
        List<String> lines = errors();
        List<String> message = lines.stream().dropWhile(line -> !start.matcher(line).find()).toList();
        return start.matcher(String.join(" ", message.isEmpty() ? lines : message)).replaceFirst("");
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
