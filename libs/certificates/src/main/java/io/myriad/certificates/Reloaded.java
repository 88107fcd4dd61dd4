package io.myriad.certificates;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.myriad.files.FileErrors;

/**
 * A value that is read from files and read again when they change. If the new files are invalid, a warning is logged
 * and the previous value is kept. Thread-safe.
 */
public final class Reloaded<T> implements Supplier<T>, AutoCloseable {
    /** Interval at which certificate and key files are polled. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Reads the value from its files. */
    public interface Source<T> {
        /** @throws IOException if the files are unreadable or invalid; the message names the file */
        T read() throws IOException;
    }

    private final List<Path> files;
    private final Source<T> source;
    private final Consumer<String> info;
    private final Consumer<String> warning;
    private final Thread watcher;
    private volatile T current;
    private List<ByteBuffer> contents;
    private String problem = "";

    private Reloaded(List<Path> files, Source<T> source, Duration interval, Consumer<String> info,
            Consumer<String> warning) throws IOException {
        this.files = List.copyOf(files);
        this.source = source;
        this.info = info;
        this.warning = warning;
        // Record the contents before reading the value, so that the next poll notices a concurrent change.
        this.contents = contents();
        this.current = source.read();
        this.watcher = Thread.ofVirtual().name("reload-" + files.getFirst().getFileName()).unstarted(() -> {
            while (true) {
                try {
                    Thread.sleep(interval);
                } catch (InterruptedException e) {
                    return;
                }
                refresh();
            }
        });
    }

    /**
     * Reads the value now, and again whenever polling finds that the files have changed.
     *
     * @param files the files, or directories of files, to watch
     * @param info receives a message for each successful reload
     * @param warning receives the reason of each failed reload, once
     * @throws IOException if the initial read fails
     */
    public static <T> Reloaded<T> every(Duration interval, List<Path> files, Source<T> source, Consumer<String> info,
            Consumer<String> warning) throws IOException {
        Reloaded<T> reloaded = new Reloaded<>(files, source, interval, info, warning);
        reloaded.watcher.start();
        return reloaded;
    }

    /**
     * Like {@link #every}, but without a thread: the supplier checks the files when it is used, at most once per
     * {@link #INTERVAL}. While one caller checks, the others get the previous value.
     */
    public static <T> Supplier<T> onUse(LongSupplier nanoTime, List<Path> files, Source<T> source,
            Consumer<String> info, Consumer<String> warning) throws IOException {
        Reloaded<T> reloaded = new Reloaded<>(files, source, INTERVAL, info, warning);
        AtomicLong checked = new AtomicLong(nanoTime.getAsLong());
        return () -> {
            long before = checked.get();
            long now = nanoTime.getAsLong();
            if (now - before >= INTERVAL.toNanos() && checked.compareAndSet(before, now)) {
                reloaded.refresh();
            }
            return reloaded.get();
        };
    }

    private List<ByteBuffer> contents() throws IOException {
        try {
            return contentsOfAll();
        } catch (FileSystemException e) {
            throw new IOException(FileErrors.describe(e), e);
        }
    }

    private List<ByteBuffer> contentsOfAll() throws IOException {
        List<ByteBuffer> read = new ArrayList<>();
        for (Path file : files) {
            if (Files.isDirectory(file)) {
                try (Stream<Path> below = Files.list(file)) {
                    for (Path one : below.filter(Files::isRegularFile).sorted().toList()) {
                        read.add(ByteBuffer.wrap(one.toString().getBytes(StandardCharsets.UTF_8)));
                        read.add(ByteBuffer.wrap(Files.readAllBytes(one)));
                    }
                }
            } else {
                read.add(ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return read;
    }

    /** Checks the files now, and reloads the value if they have changed. */
    public synchronized void refresh() {
        try {
            List<ByteBuffer> now = contents();
            if (!now.equals(contents)) {
                current = source.read();
                contents = now;
                info.accept("Reloaded " + files);
            }
            problem = "";
        } catch (IOException | RuntimeException | Error e) {
            String why = String.valueOf(e.getMessage());
            if (!why.equals(problem)) {
                problem = why;
                warning.accept("Cannot reload " + files + ", keeping the previous version: " + why);
            }
        }
    }

    @Override
    public T get() {
        return current;
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
