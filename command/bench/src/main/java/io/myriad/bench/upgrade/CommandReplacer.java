package io.myriad.bench.upgrade;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;

import io.myriad.terminal.Progress;
import io.myriad.terminal.UserError;

/** Leaves the replacement to a user's shell command, whose output becomes progress lines. */
record CommandReplacer(String command, Duration limit, Progress progress) implements Replacer {
    /** A process that the command has left running may keep its output open. */
    private static final Duration OUTPUT_LIMIT = Duration.ofSeconds(1);

    @Override
    public void replaceAll(Observer observer) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            Thread output = Thread.ofPlatform().daemon().start(() -> relay(process));
            if (!process.waitFor(limit)) {
                throw new UserError("the command has not ended; --timeout raises the time limit");
            }
            output.join(OUTPUT_LIMIT);
            if (process.exitValue() != 0) {
                throw new UserError("the command exited with " + process.exitValue());
            }
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    private void relay(Process process) {
        try (BufferedReader output = process.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                progress.line(line);
            }
        } catch (IOException e) {
            // The command was ended.
        }
    }
}
