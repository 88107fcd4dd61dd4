package io.myriad.cli.inspect;

import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import io.myriad.cli.command.Action;
import io.myriad.cli.command.Arguments;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.cluster.Component;
import io.myriad.local.lifecycle.Session;

import static io.myriad.cli.command.CommandSpecs.command;
import static io.myriad.cli.command.CommandSpecs.named;
import static io.myriad.cli.command.CommandSpecs.positional;

/**
 * {@code logs COMPONENT}: prints the log lines of a service and its supervisor, even if it shares a process with other
 * services.
 */
public final class LogsCommand implements Action {
    private static final String FOLLOW = "--follow";
    private static final String SUPERVISOR = "supervisor";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int BUFFER_BYTES = 64 << 10;

    public static CommandSpec spec() {
        return named(command(new LogsCommand(), "Print the log of a service."))
                .addPositional(positional("COMPONENT", "a name from 'myriad status', or 'supervisor'"))
                .addOption(OptionSpec.builder("-f", FOLLOW).type(boolean.class).arity("0")
                        .description("follow the log").build());
    }

    @Override
    public void run(ParseResult arguments, Session session) throws IOException, InterruptedException {
        Cluster cluster = session.clusters().load(Arguments.clusterName(arguments, session)).cluster();
        String name = Arguments.argument(arguments);
        boolean wholeProcess = name.equals(SUPERVISOR)
                || cluster.processes().stream().anyMatch(process -> process.name().equals(name));
        Path log;
        Predicate<String> filter;
        if (wholeProcess) {
            log = cluster.directory().log(name);
            filter = line -> true;
        } else {
            Component component = cluster.requireComponent(name);
            ProcessSpec process = cluster.process(component);
            log = cluster.directory().log(process.name());
            filter = new ServiceFilter(component.kind().key());
        }
        PrintStream out = session.terminal().out();
        Path older = log.resolveSibling(log.getFileName() + ".1");
        if (Files.exists(older)) {
            print(older, 0, filter, out);
        }
        long position = Files.exists(log) ? print(log, 0, filter, out) : 0;
        while (arguments.matchedOptionValue(FOLLOW, false) && !out.checkError()) {
            Thread.sleep(POLL_INTERVAL);
            long size = Files.exists(log) ? Files.size(log) : 0;
            // The file has shrunk: the supervisor truncated it.
            position = size < position ? 0 : position;
            if (size > position) {
                position = print(log, position, filter, out);
            }
        }
    }

    /** Prints the complete lines from a position, and returns the position after them. */
    private static long print(Path log, long position, Predicate<String> filter, PrintStream out) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
            byte[] buffer = new byte[BUFFER_BYTES];
            int pending = 0;
            long end = position;
            while (true) {
                file.seek(end + pending);
                int count = file.read(buffer, pending, buffer.length - pending);
                if (count < 0) {
                    return end;
                }
                int length = pending + count;
                int lineStart = 0;
                for (int i = pending; i < length; i++) {
                    if (buffer[i] == '\n') {
                        printLine(buffer, lineStart, i, filter, out);
                        lineStart = i + 1;
                    }
                }
                if (lineStart == 0 && length == buffer.length) {
                    // A line longer than the buffer is printed in parts.
                    printLine(buffer, 0, length, filter, out);
                    lineStart = length;
                }
                end += lineStart;
                pending = length - lineStart;
                System.arraycopy(buffer, lineStart, buffer, 0, pending);
            }
        }
    }

    private static void printLine(byte[] buffer, int start, int end, Predicate<String> filter, PrintStream out) {
        String line = new String(buffer, start, end - start, StandardCharsets.UTF_8);
        if (filter.test(line)) {
            out.println(line);
        }
    }

    /**
     * Accepts the lines of one service and of the supervisor, and their continuation lines without a timestamp, such as
     * stack traces. The line format is {@code TIME LEVEL SERVICE MESSAGE}.
     */
    static final class ServiceFilter implements Predicate<String> {
        private final String service;
        private boolean passing = true;

        ServiceFilter(String service) {
            this.service = service;
        }

        @Override
        public boolean test(String line) {
            if (!line.isEmpty() && Character.isDigit(line.charAt(0))) {
                String[] words = line.split(" +", 4);
                passing = words.length < 3 || words[2].equals(service) || words[2].equals(SUPERVISOR);
            }
            return passing;
        }
    }
}
