package io.myriad.allinone;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

import io.myriad.files.TextFile;

/**
 * The file with the {@link Arguments}, and the reports beside it: {@code FILE.applied} has the generation that was last
 * applied, and {@code FILE.failed}, if it exists then, why a service of it does not run.
 */
record ArgumentsFile(Path path) {
    /** How long to wait for the file. The command writes it within a second, unless it has been terminated. */
    private static final Duration CREATION_LIMIT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /** Waits until the file exists: the command prepares the rest while the JVM starts. */
    void await() throws ServiceStartException, InterruptedException {
        long deadlineNanos = System.nanoTime() + CREATION_LIMIT.toNanos();
        while (!Files.exists(path)) {
            if (System.nanoTime() > deadlineNanos) {
                throw new ServiceStartException(path + " was not created within " + CREATION_LIMIT.toSeconds() + " s");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** The file's text; empty if it was removed. */
    Optional<String> read() throws IOException {
        try {
            return Optional.of(Files.readString(path));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Reports the outcome of a generation. */
    void report(int generation, Optional<String> failure) throws IOException {
        if (failure.isPresent()) {
            TextFile.replace(sibling(".failed"), failure.get() + "\n");
        } else {
            Files.deleteIfExists(sibling(".failed"));
        }
        TextFile.replace(sibling(".applied"), generation + "\n");
    }

    private Path sibling(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
