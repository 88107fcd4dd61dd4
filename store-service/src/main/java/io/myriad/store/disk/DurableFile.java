package io.myriad.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;

/**
 * Creates files and directories atomically: they appear under their name when they are complete and synced. Readable
 * by their owner only.
 */
public final class DurableFile {

    private static final String TEMPORARY_SUFFIX = ".new";

    private DurableFile() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Writer {
        void write(FileChannel file) throws IOException;
    }

    /** Returns the temporary path under which a file or directory is written before it is renamed. */
    public static Path temporaryPath(Path file) {
        return file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX);
    }

    /** Atomically creates or replaces a file with the given content, and syncs it to disk. */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, channel -> {
            for (ByteBuffer rest = ByteBuffer.wrap(content); rest.hasRemaining();) {
                channel.write(rest);
            }
        });
    }

    /** Atomically creates or replaces a file with the writer's output, and syncs it to disk. */
    public static void replace(Path file, Writer writer) throws IOException {
        Path made = temporaryPath(file);
        try (FileChannel channel = OwnerOnly.open(made, Set.of(StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.READ, StandardOpenOption.WRITE))) {
            writer.write(channel);
            channel.force(true);
        }
        publish(file);
    }

    /**
     * Renames the temporary file or directory to its final name, replacing an existing file, and syncs the rename to
     * disk.
     */
    public static void publish(Path file) throws IOException {
        Files.move(temporaryPath(file), file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        force(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }

    /** Syncs the content of a file, or the entries of a directory, to disk. */
    public static void force(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            file.force(true);
        }
    }
}
