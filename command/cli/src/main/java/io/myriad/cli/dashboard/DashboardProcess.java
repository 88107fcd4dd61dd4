package io.myriad.cli.dashboard;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.cluster.Ports;
import io.myriad.terminal.UserError;

/** The dashboard service of one cluster. The command that holds the directory's lock runs it. */
public final class DashboardProcess implements AutoCloseable {
    public static final int DEFAULT_PORT = 8480;
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration DELETION_POLL_INTERVAL = Duration.ofMillis(500);

    private final Path directory;
    private final Path link;
    private final Path log;
    private final FileChannel lock;
    private final @Nullable Object lockKey;
    private @Nullable Process process;

    public DashboardProcess(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        this.link = directory.resolve("link");
        this.log = directory.resolve("dashboard.log");
        this.lock = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        this.lockKey = readLockKey();
    }

    /** Returns the usual port, at which open pages reconnect; or 0 if it is in use. */
    public static int defaultPort() {
        return Ports.canListen(Cluster.ADDRESS, DEFAULT_PORT) ? DEFAULT_PORT : 0;
    }

    /** Returns false if another command runs the service. */
    public boolean tryLock() throws IOException {
        return lock.tryLock() != null;
    }

    /** Starts the service. If it may prompt, it gets the standard input and error of this process. */
    public void start(JavaCommand java, List<String> flags, int port, boolean mayPrompt) throws IOException {
        Files.deleteIfExists(link);
        List<String> command = new ArrayList<>(java.ofDashboard());
        command.addAll(flags);
        // An application.yaml in the user's working directory belongs to another application.
        command.addAll(List.of("--spring.config.location=classpath:/", "--port=" + port, "--management-port=0",
                "--state-dir=" + directory,
                "--parent-pid=" + ProcessHandle.current().pid()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(!mayPrompt);
        if (mayPrompt) {
            builder.inheritIO().command().add(1, "-Dmyriad.errors-to-output=true");
        }
        process = builder.redirectOutput(log.toFile()).start();
    }

    /** Returns the current one-time link, once the service listens. */
    public String awaitLink() throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (!Files.exists(link)) {
            if (isDeleted()) {
                throw new UserError(directory + " was deleted while the dashboard was starting");
            }
            if (process != null && !process.isAlive()) {
                throw failure(process.exitValue());
            }
            if (System.nanoTime() - startNanos > START_LIMIT.toNanos()) {
                throw new UserError(
                        "the dashboard has not started within " + START_LIMIT.toMinutes() + " minutes; see " + log);
            }
            Thread.sleep(POLL_INTERVAL);
        }
        return Files.readString(link).strip();
    }

    /** Waits until the directory is deleted, as it is with its cluster. Fails if the service exits first. */
    public void awaitDeletion() throws IOException, InterruptedException {
        Process service = Objects.requireNonNull(process);
        while (!isDeleted()) {
            if (service.waitFor(DELETION_POLL_INTERVAL) && !isDeleted()) {
                throw failure(service.exitValue());
            }
        }
    }

    /** A new cluster of the same name has the same paths, but another lock file. */
    private boolean isDeleted() throws IOException {
        try {
            return !Objects.equals(lockKey, readLockKey());
        } catch (NoSuchFileException e) {
            return true;
        }
    }

    private @Nullable Object readLockKey() throws IOException {
        return Files.readAttributes(directory.resolve("lock"), BasicFileAttributes.class).fileKey();
    }

    private UserError failure(int exitCode) throws IOException {
        List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
        return new UserError(exitCode == 1 && !lines.isEmpty()
                ? lines.getLast()
                : "the dashboard exited with code " + exitCode + "; see " + log);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (process != null) {
                process.destroyForcibly().onExit().join();
                if (!isDeleted()) {
                    Files.deleteIfExists(link);
                }
            }
        }
    }
}
