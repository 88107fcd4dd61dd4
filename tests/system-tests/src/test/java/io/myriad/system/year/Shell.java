package io.myriad.system.year;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs the commands of an operator in one directory, with its variables. Their output is printed as it arrives. */
record Shell(Path directory, Map<String, String> variables) {
    private static final Duration LIMIT = Duration.ofMinutes(30);

    /** Returns the output of a script, which must succeed. */
    String run(String script) throws IOException, InterruptedException {
        return run(script, true, "");
    }

    /** Returns the output of a script, which must fail. */
    String fail(String script) throws IOException, InterruptedException {
        return run(script, false, "");
    }

    /** Kills a script with all its processes when it prints a text, and runs it again. Returns the second output. */
    String interruptAndRepeat(String script, String halfway) throws IOException, InterruptedException {
        assertThat(run(script, false, halfway)).contains(halfway);
        return run(script);
    }

    private String run(String script, boolean succeeds, String killAt) throws IOException, InterruptedException {
        System.out.println(LocalTime.now(ZoneOffset.UTC).withNano(0) + " $ " + script);
        ProcessBuilder builder = new ProcessBuilder("timeout", LIMIT.toSeconds() + "s", "bash", "-ec", script)
                .directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process process = builder.start();
        process.getOutputStream().close();
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.out.println("    " + line);
                output.append(line).append('\n');
                if (!killAt.isEmpty() && line.contains(killAt)) {
                    // The program timeout leads a process group, which a cluster's supervisor has left.
                    new ProcessBuilder("sh", "-c", "kill -KILL -" + process.pid()).start().waitFor();
                    break;
                }
            }
        }
        assertThat(process.waitFor() == 0).as("success of %s:%n%s", script, output).isEqualTo(succeeds);
        return output.toString();
    }
}
