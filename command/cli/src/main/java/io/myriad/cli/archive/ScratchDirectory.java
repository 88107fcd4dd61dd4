package io.myriad.cli.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.myriad.local.cluster.ClusterDirectory;

/** A temporary directory that only the user can read, for keys that are on their way elsewhere. */
public final class ScratchDirectory implements AutoCloseable {
    private final Path path;
    private final Watchdog watchdog;

    private ScratchDirectory(Path path) throws IOException {
        this.path = path;
        this.watchdog = new Watchdog(path);
    }

    public static ScratchDirectory create() throws IOException {
        return new ScratchDirectory(Files.createTempDirectory("myriad-"));
    }

    public Path path() {
        return path;
    }

    /** Creates a subdirectory. */
    public Path directory(String name) throws IOException {
        return Files.createDirectory(path.resolve(name));
    }

    @Override
    public void close() throws IOException {
        try (Watchdog _ = watchdog) {
            ClusterDirectory.delete(path);
        }
    }
}
