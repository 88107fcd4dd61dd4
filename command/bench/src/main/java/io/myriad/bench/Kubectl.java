package io.myriad.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.myriad.terminal.UserError;

/** Runs kubectl against the server under test. */
public record Kubectl(Path program, Target target) {
    /**
     * Runs a command and discards its output.
     *
     * @throws UserError if it fails
     */
    public void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("KUBECONFIG",
                target.kubeconfig().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        Process process = builder.start();
        try {
            int exitCode = process.waitFor();
            if (exitCode != 0) {
                throw new UserError(program + " exited with code " + exitCode);
            }
        } finally {
            process.destroy();
        }
    }
}
