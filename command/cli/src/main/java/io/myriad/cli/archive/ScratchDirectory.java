package io.myriad.cli.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.myriad.local.cluster.ClusterDirectory;

/** A temporary directory that only the user can read, for keys that are on their way elsewhere. */
public record ScratchDirectory(Path path) implements AutoCloseable {

    public static ScratchDirectory create() throws IOException {
        return new ScratchDirectory(Files.createTempDirectory("myriad-"));
    }

    /** Creates a subdirectory. */
    public Path directory(String name) throws IOException {
        return Files.createDirectory(path.resolve(name));
    }

    @Override
    public void close() throws IOException {
        ClusterDirectory.delete(path);
    }
}
