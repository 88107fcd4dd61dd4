package io.myriad.cli.installation;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Runs the {@code docker} command.
 *
 * @param limit the time limit for one command
 */
record Docker(Path program, Duration limit) {

    /** Runs a command and returns its output. */
    byte[] run(String... arguments) throws IOException, InterruptedException {
        return run("", false, List.of(arguments));
    }

    /**
     * Runs a command.
     *
     * @param withErrors whether the result includes the standard error
     * @throws IOException with the last line of the standard error, if the command fails
     */
    byte[] run(String input, boolean withErrors, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(arguments);
        Process process = new ProcessBuilder(command).redirectErrorStream(withErrors).start();
        try (ExecutorService streams = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                Future<byte[]> output = streams.submit(process.getInputStream()::readAllBytes);
                Future<byte[]> errors = streams.submit(process.getErrorStream()::readAllBytes);
                try (OutputStream in = process.getOutputStream()) {
                    in.write(input.getBytes(UTF_8));
                }
                if (!process.waitFor(limit)) {
                    throw new IOException(
                            "docker " + arguments.getFirst() + " did not finish within " + limit.toSeconds() + " s");
                }
                if (process.exitValue() != 0) {
                    throw new IOException(new String((withErrors ? output : errors).get(), UTF_8).strip().lines()
                            .reduce((earlier, later) -> later).orElse("exit code " + process.exitValue()));
                }
                return output.get();
            } finally {
                process.destroyForcibly();
            }
        } catch (ExecutionException e) {
            throw new IOException("cannot read the output of docker: " + e.getCause(), e);
        }
    }
}
