package io.myriad.cli.archive;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import io.myriad.files.FileErrors;
import io.myriad.terminal.UserError;

/** Writes a ZIP file that only its owner can read. An existing file is replaced only by a complete archive. */
public final class ZipArchive implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;

    private final Path file;
    private final Path temporary;
    private final FileChannel channel;
    private final ZipOutputStream zip;

    private ZipArchive(Path file, Path temporary) throws IOException {
        this.file = file;
        this.temporary = temporary;
        this.channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
        this.zip = new ZipOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
        zip.setLevel(Deflater.BEST_SPEED);
    }

    /**
     * Begins an archive.
     *
     * @throws UserError if the file cannot be created
     */
    public static ZipArchive create(Path file) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new UserError(file + " is not a regular file; name a file for the archive");
        }
        Path directory = file.toAbsolutePath().resolveSibling("");
        try {
            return new ZipArchive(file, Files.createTempFile(directory, "." + file.getFileName(), ".part"));
        } catch (IOException e) {
            String reason = FileErrors.describe(e);
            throw new UserError("cannot write to " + directory + ": " + reason.replaceFirst("^.*\\.part: ", "")
                    + "; name a file in another directory", e);
        }
    }

    /** Adds a file. */
    public void add(String name, byte[] content) {
        begin(name);
        append(content);
    }

    /** Begins a file, whose content follows with {@link #append}. */
    public void begin(String name) {
        write(() -> zip.putNextEntry(new ZipEntry(name)));
    }

    public void append(byte[] content) {
        write(() -> zip.write(content));
    }

    /** Syncs the archive to disk, and gives it its name. */
    public void finish() {
        write(() -> {
            zip.finish();
            zip.flush();
            channel.force(true);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        });
    }

    private interface Write {
        void run() throws IOException;
    }

    private void write(Write write) {
        try {
            write.run();
        } catch (IOException e) {
            throw new UserError("cannot write " + file + ": " + FileErrors.describe(e), e);
        }
    }

    /** Deletes an unfinished archive. */
    @Override
    public void close() throws IOException {
        try (FileChannel _ = channel) {
            Files.deleteIfExists(temporary);
        }
    }
}
