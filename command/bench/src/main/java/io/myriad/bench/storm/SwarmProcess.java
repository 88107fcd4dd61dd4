package io.myriad.bench.storm;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import tools.jackson.databind.json.JsonMapper;

import io.myriad.local.cluster.JavaCommand;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A running {@link Swarm}. It has a low CPU priority, since real clients have machines of their own. */
final class SwarmProcess implements AutoCloseable {
    /** Linux may divide the processors between sessions first, and applies a process's priority only within one. */
    private static final Path SESSION_PRIORITY = Path.of("/proc/self/autogroup");

    /** With the lowest priority, the clients would send nothing while the servers are busy. */
    private static final String NICENESS = "10";

    private final Process process;
    private final Writer input;
    private final BufferedReader output;

    SwarmProcess(JavaCommand java) throws IOException {
        List<String> command = new ArrayList<>();
        if (Files.exists(SESSION_PRIORITY)) {
            command.addAll(List.of("setsid", "sh", "-c",
                    "echo " + NICENESS + " > " + SESSION_PRIORITY + "; exec \"$@\"", "sh"));
        }
        command.addAll(List.of("nice", "-n", NICENESS));
        command.addAll(java.ofStorm());
        this.process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        this.input = process.outputWriter(UTF_8);
        this.output = process.inputReader(UTF_8);
    }

    /** Starts the clients, and returns when they are connected, and their watches have their initial events. */
    void start(Swarm.Order order) throws IOException {
        input.append(JsonMapper.shared().writeValueAsString(order)).append('\n').flush();
        var _ = line();
    }

    /** Stops the clients, and returns their results. */
    Swarm.Tally stop() throws IOException {
        input.close();
        return JsonMapper.shared().readValue(line(), Swarm.Tally.class);
    }

    private String line() throws IOException {
        String line = output.readLine();
        if (line == null) {
            throw new UserError("the process of the storm's clients has ended; try fewer --clients");
        }
        return line;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
