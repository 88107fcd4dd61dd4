package io.myriad.cli.archive;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import io.myriad.files.FileErrors;
import io.myriad.terminal.UserError;

/**
 * Writes a ZIP file that only its owner can read. An existing file is replaced only by a complete archive. If the process is
 * killed, a watchdog deletes the unfinished one. If that is killed too, the next archive in the same directory does.
 */
public final class ZipArchive implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final String PREFIX = ".myriad-";
    private static final String SUFFIX = ".part";
    /** An unfinished archive is abandoned if it has not been written for this long, and its writer holds no lock. */
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(1);

    private final Path file;
    private final Path temporary;
    private final Watchdog watchdog;
    private final FileChannel channel;
    private final CRC32C written = new CRC32C();
    private final ZipOutputStream zip;

    private ZipArchive(Path file, Path temporary, List<String> recipients) throws IOException {
        this.file = file;
        this.temporary = temporary;
        this.watchdog = new Watchdog(temporary);
        this.channel = FileChannel.open(temporary, StandardOpenOption.READ, StandardOpenOption.WRITE);
        var _ = lock(channel);
        OutputStream out = new CheckedOutputStream(Channels.newOutputStream(channel), written) {
            @Override
            public void close() {
                // The channel holds the lock until the archive has its name.
            }
        };
        this.zip = new ZipOutputStream(
                new BufferedOutputStream(recipients.isEmpty() ? out : Age.encrypting(out, recipients), BUFFER_BYTES));
        zip.setLevel(Deflater.BEST_SPEED);
    }

    /**
     * Begins an archive.
     *
     * @throws UserError if the file cannot be created
     */
    public static ZipArchive create(Path file) {
        return create(file, List.of());
    }

    /** Begins an archive, which is encrypted if there are public keys of recipients. */
    public static ZipArchive create(Path file, List<String> recipients) {
        Age.check(recipients);
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new UserError(file + " is not a regular file; name a file for the archive");
        }
        Path directory = file.toAbsolutePath().resolveSibling("");
        deleteAbandoned(directory);
        try {
            return new ZipArchive(file, Files.createTempFile(directory, PREFIX, SUFFIX), recipients);
        } catch (IOException e) {
            String reason = FileErrors.describe(e);
            throw new UserError("cannot write to " + directory + ": " + reason.replaceFirst("^.*\\.part: ", "")
                    + "; name a file in another directory", e);
        }
    }

    private static void deleteAbandoned(Path directory) {
        try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(directory, PREFIX + "[0-9]*" + SUFFIX)) {
            unfinished.forEach(ZipArchive::deleteIfAbandoned);
        } catch (IOException e) {
            // A directory can be writable without being readable.
        }
    }

    private static void deleteIfAbandoned(Path unfinished) {
        try {
            if (Files.isRegularFile(unfinished, LinkOption.NOFOLLOW_LINKS)
                    && Files.getLastModifiedTime(unfinished).toInstant().plus(ABANDONED_AFTER)
                            .isBefore(Instant.now())) {
                try (FileChannel other = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
                    if (lock(other)) {
                        Files.delete(unfinished);
                    }
                }
            }
        } catch (IOException e) {
            // The file belongs to another user, or has just been deleted.
        }
    }

    /** Returns false if the file has another writer, or its file system has no locks. */
    private static boolean lock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException | OverlappingFileLockException e) {
            return false;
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

    /** Syncs the archive to disk, reads it back, and gives it its name. */
    public void finish() {
        write(() -> {
            zip.close();
            channel.force(true);
            CheckedInputStream stored = new CheckedInputStream(Channels.newInputStream(channel.position(0)),
                    new CRC32C());
            stored.transferTo(OutputStream.nullOutputStream());
            if (stored.getChecksum().getValue() != written.getValue()) {
                throw new IOException("the disk returns other bytes than were written");
            }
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
        try (Watchdog _ = watchdog; FileChannel _ = channel) {
            Files.deleteIfExists(temporary);
        }
    }
}
