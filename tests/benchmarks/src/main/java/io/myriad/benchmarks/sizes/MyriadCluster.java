package io.myriad.benchmarks.sizes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.myriad.benchmarks.processes.Processes;
import io.myriad.benchmarks.processes.ShellCommand;

/** A cluster created by {@code ./myriad create cluster}, with its own home directory. */
final class MyriadCluster implements AutoCloseable {
    private static final Duration CREATE_LIMIT = Duration.ofMinutes(10);
    private static final Duration DELETE_LIMIT = Duration.ofMinutes(1);

    private final Path program;
    private final Path directory;

    /** Prepares a cluster without creating it. */
    MyriadCluster(Path program, Path directory) {
        this.program = program;
        this.directory = directory;
    }

    /**
     * Creates the cluster and waits, up to the command's timeout, until all nodes are ready; returns the elapsed
     * seconds.
     */
    double create(String... flags) throws IOException, InterruptedException {
        Files.createDirectories(directory);
        long start = System.nanoTime();
        command("create", "cluster").add(flags).run(log(), CREATE_LIMIT);
        return (System.nanoTime() - start) / 1e9;
    }

    /** Stops and starts the cluster; returns the seconds until all services and nodes are ready again. */
    double restart() throws IOException, InterruptedException {
        long start = System.nanoTime();
        command("stop").run(log(), DELETE_LIMIT);
        command("start", "--wait", CREATE_LIMIT.toMinutes() + "m").run(log(), CREATE_LIMIT);
        return (System.nanoTime() - start) / 1e9;
    }

    private ShellCommand command(String... arguments) {
        return new ShellCommand(program.toString()).add(arguments).with("MYRIAD_HOME", directory.toString())
                .with("KUBECONFIG", kubeconfig().toString());
    }

    private Path log() {
        return directory.resolve("command.log");
    }

    Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    private Path cluster() {
        return directory.resolve("clusters/myriad");
    }

    Processes processes() {
        Map<String, Long> pids = new TreeMap<>();
        try (Stream<Path> files = Files.list(cluster().resolve("run"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".pid")).toList()) {
                String name = file.getFileName().toString().replace(".pid", "");
                pids.put(name, Long.parseLong(Files.readString(file).strip().split(" ")[0]));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Processes(pids);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (Files.exists(cluster())) {
            command("delete", "cluster").run(log(), DELETE_LIMIT);
        }
    }
}
