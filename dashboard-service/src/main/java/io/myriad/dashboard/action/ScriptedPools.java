package io.myriad.dashboard.action;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;

import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Pools that the user's shell script scales. It gets the arguments of {@code myriad scale nodes}. */
public record ScriptedPools(Path script) implements Pools {
    @Override
    public void scale(String pool, int nodes) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", script.toString(), Integer.toString(nodes), "--pool=" + pool)
                .redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader(UTF_8)) {
            String lastLine = output.lines().reduce("", (_, line) -> line);
            if (process.waitFor() != 0) {
                throw new UserError(lastLine);
            }
        }
    }
}
