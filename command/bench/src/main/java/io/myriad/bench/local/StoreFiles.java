package io.myriad.bench.local;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;

/** Measures the files below a directory of the store, while it creates and deletes them. Thread-safe. */
public final class StoreFiles {
    /** More than the zeros that the store writes ahead of the end of its log. */
    private static final int PREALLOCATED_BYTES_MAX = 1 << 20;

    private final Path directory;
    /** The greatest length of each log file. The store truncates an old one before it deletes it. */
    private final Map<Path, Long> logLengths = new HashMap<>();
    private long peakBytes;

    public StoreFiles(Path directory) {
        this.directory = directory;
    }

    /** Returns the total size of the files now. */
    public synchronized long bytes() {
        long bytes = sizes().values().stream().mapToLong(Long::longValue).sum();
        peakBytes = Math.max(peakBytes, bytes);
        return bytes;
    }

    /** Returns the greatest result of {@link #bytes}. */
    public synchronized long peakBytes() {
        return peakBytes;
    }

    /**
     * Returns a count that grows by the bytes that are appended to the Raft log. It must be called between the last
     * write to each file of the log and its deletion.
     */
    public synchronized long logBytes() {
        sizes().keySet().stream().filter(file -> file.toString().endsWith(".log"))
                .forEach(file -> logLengths.merge(file, writtenLength(file), Math::max));
        return logLengths.values().stream().mapToLong(Long::longValue).sum();
    }

    private static long writtenLength(Path file) {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            long length = log.length();
            byte[] tail = new byte[(int) Math.min(length, PREALLOCATED_BYTES_MAX)];
            log.seek(length - tail.length);
            log.readFully(tail);
            int end = tail.length;
            while (end > 0 && tail[end - 1] == 0) {
                end--;
            }
            return length - tail.length + end;
        } catch (IOException e) {
            return 0; // The store is deleting the file.
        }
    }

    private Map<Path, Long> sizes() {
        Map<Path, Long> sizes = new HashMap<>();
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    sizes.put(file, attributes.size());
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException deleted) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sizes;
    }
}
