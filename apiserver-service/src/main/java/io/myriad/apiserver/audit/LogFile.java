package io.myriad.apiserver.audit;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.zip.GZIPOutputStream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one event per line to a file, and rotates it by size; old files are deleted by age and number. File names
 * are those of kube-apiserver. {@code -} is the standard output.
 */
final class LogFile implements AuditSink {
    /**
     * The log rotation settings.
     *
     * @param bytes the file size at which the log is rotated; 0 for never
     * @param files the number of backups to keep; 0 for all
     * @param age the maximum age of a backup; zero for no limit
     * @param compressed whether backups are compressed
     */
    record Rotation(long bytes, int files, Duration age, boolean compressed) {}

    private static final Logger log = LoggerFactory.getLogger(LogFile.class);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS")
            .withZone(ZoneOffset.UTC);
    private static final String STANDARD_OUTPUT = "-";

    private final Path file;
    private final Rotation rotation;
    private final InstantSource clock;
    private @Nullable OutputStream out;
    private long size;

    LogFile(Path file, Rotation rotation, InstantSource clock) throws IOException {
        this.file = file;
        this.rotation = rotation;
        this.clock = clock;
        this.out = open();
    }

    private OutputStream open() throws IOException {
        if (file.toString().equals(STANDARD_OUTPUT)) {
            return new FilterOutputStream(System.out) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    out.write(bytes, offset, length);
                }

                @Override
                public void close() throws IOException {
                    flush();
                }
            };
        }
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null) {
            Files.createDirectories(directory);
        }
        createPrivate(file);
        OutputStream opened = Files.newOutputStream(file, StandardOpenOption.APPEND);
        size = Files.size(file);
        return opened;
    }

    /** Creates a file that only its owner can read, unless it exists. */
    private static void createPrivate(Path file) throws IOException {
        if (Files.exists(file)) {
            return;
        }
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }

    @Override
    public synchronized void write(List<byte[]> events) throws IOException {
        for (byte[] event : events) {
            if (rotation.bytes > 0 && size > 0 && size + event.length + 1 > rotation.bytes
                    && !file.toString().equals(STANDARD_OUTPUT)) {
                rotate();
            }
            if (out == null) {
                out = open();
            }
            byte[] line = Arrays.copyOf(event, event.length + 1);
            line[event.length] = '\n';
            out.write(line);
            size += line.length;
        }
        if (out != null) {
            out.flush();
        }
    }

    private void rotate() throws IOException {
        if (out != null) {
            out.close();
            out = null;
        }
        Path old = file.resolveSibling(stem() + "-" + TIME.format(clock.instant()) + extension());
        Files.move(file, old, StandardCopyOption.REPLACE_EXISTING);
        if (rotation.compressed) {
            Path compressed = old.resolveSibling(old.getFileName() + ".gz");
            createPrivate(compressed);
            try (OutputStream gzip = new GZIPOutputStream(Files.newOutputStream(compressed))) {
                Files.copy(old, gzip);
            }
            Files.delete(old);
        }
        try {
            deleteOld();
        } catch (IOException e) {
            log.warn("Failed to delete old audit logs of {}: {}", file, e.toString());
        }
    }

    private String stem() {
        String name = String.valueOf(file.getFileName());
        return name.substring(0, name.length() - extension().length());
    }

    private String extension() {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.');
        return dot < 0 ? "" : name.substring(dot);
    }

    private void deleteOld() throws IOException {
        List<Path> old = new ArrayList<>();
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path one : files) {
                if (time(one) != null) {
                    old.add(one);
                }
            }
        }
        old.sort(Comparator.comparing((Path one) -> String.valueOf(one.getFileName())).reversed());
        Instant oldest = clock.instant().minus(rotation.age);
        for (int i = 0; i < old.size(); i++) {
            Instant time = time(old.get(i));
            boolean tooOld = !rotation.age.isZero() && time != null && time.isBefore(oldest);
            if (tooOld || rotation.files > 0 && i >= rotation.files) {
                Files.deleteIfExists(old.get(i));
            }
        }
    }

    /** Returns the rotation time in the name of a backup of this log, or null for other files. */
    private @Nullable Instant time(Path other) {
        String name = String.valueOf(other.getFileName());
        String plain = name.endsWith(".gz") ? name.substring(0, name.length() - 3) : name;
        String start = stem() + "-";
        if (!plain.startsWith(start) || !plain.endsWith(extension())
                || plain.length() < start.length() + extension().length()) {
            return null;
        }
        try {
            return TIME.parse(plain.substring(start.length(), plain.length() - extension().length()), Instant::from);
        } catch (DateTimeException e) {
            return null;
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (out != null) {
                out.close();
                out = null;
            }
        } catch (IOException e) {
            log.warn("Failed to close audit log {}: {}", file, e.toString());
        }
    }
}
