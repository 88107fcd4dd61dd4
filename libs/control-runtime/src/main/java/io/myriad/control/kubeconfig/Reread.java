package io.myriad.control.kubeconfig;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A value that is periodically reloaded from externally rotated files. The last good value stays in use while they are
 * unreadable. Thread-safe.
 */
final class Reread<T> implements Supplier<@Nullable T> {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Reads the files. */
    interface Source<T> {
        @Nullable
        T read() throws IOException;
    }

    private final Source<T> source;
    private final LongSupplier nanoTime;
    private volatile @Nullable T value;
    private volatile long readAtNanos;

    /** @param fallback the value until the files have been read */
    Reread(Source<T> source, @Nullable T fallback, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
        this.value = fallback;
        refresh();
    }

    @Override
    public @Nullable T get() {
        if (nanoTime.getAsLong() - readAtNanos > INTERVAL_NANOS) {
            refresh();
        }
        return value;
    }

    /** Reads the files now. An unchanged value keeps its instance, since a new one replaces the connections. */
    synchronized void refresh() {
        try {
            T read = source.read();
            if (read != null && !read.equals(value)) {
                value = read;
            }
        } catch (IOException | RuntimeException e) {
            // The old value stays. Once it expires, the server responds with 401.
        }
        readAtNanos = nanoTime.getAsLong();
    }
}
