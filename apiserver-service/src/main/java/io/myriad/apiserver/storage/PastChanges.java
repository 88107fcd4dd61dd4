package io.myriad.apiserver.storage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.myriad.apiserver.storage.KeyValueStore.Change;

/** Reads the changes to a key range between two revisions, with a temporary watch that starts at the older one. */
public final class PastChanges implements KeyValueStore.Listener {
    private static final long PROGRESS_MILLIS = 20;

    private final long to;
    private final LongPredicate memory;
    private final List<Change> changes = new ArrayList<>();
    private final CompletableFuture<@Nullable List<Change>> end = new CompletableFuture<>();
    private long bytes;

    private PastChanges(long to, LongPredicate memory) {
        this.to = to;
        this.memory = memory;
    }

    /**
     * Reads the changes after revision {@code after}, up to at least revision {@code to}, in revision order.
     *
     * @param memory charges bytes to a budget, or releases them if negative, and returns whether they fit
     * @return null if the changes are compacted, exceed the budget, or do not arrive in time
     */
    public static @Nullable List<Change> read(KeyValueStore store, String start, String end, long after, long to,
            Duration timeout, LongPredicate memory) throws InterruptedException {
        PastChanges reader = new PastChanges(to, memory);
        ExecutorService thread = Executors.newSingleThreadExecutor(Thread.ofVirtual().name("past-changes").factory());
        try (KeyValueStore.Watch watch = store.watch(start, end, after + 1,
                task -> submit(thread, task), reader)) {
            return reader.await(watch, timeout);
        } finally {
            thread.shutdown();
            var _ = memory.test(-reader.taken());
        }
    }

    /** Returns the bytes that changes are charged with. */
    public static long sizeOf(List<Change> changes) {
        long size = 0;
        for (Change change : changes) {
            byte[] value = change.value();
            size += change.key().length() + (value == null ? 0L : value.length);
        }
        return size;
    }

    private static void submit(Executor thread, Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            // The watch is closed, so late events can be dropped.
        }
    }

    private @Nullable List<Change> await(KeyValueStore.Watch watch, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (System.nanoTime() < deadline) {
            try {
                return end.get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                // etcd ignores progress requests until the watcher is synced, so repeat the request.
                watch.requestProgress();
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
        }
        return null;
    }

    /** Stops collecting changes and returns the number of bytes charged to the memory budget. */
    private synchronized long taken() {
        end.complete(null);
        return bytes;
    }

    @Override
    public synchronized void changes(List<Change> more, long complete) {
        if (end.isDone()) {
            return;
        }
        long size = sizeOf(more);
        changes.addAll(more);
        bytes += size;
        if (memory.test(size)) {
            progress(complete);
        } else {
            end.complete(null);
        }
    }

    @Override
    public synchronized void progress(long revision) {
        if (revision >= to) {
            end.complete(changes);
        }
    }

    @Override
    public void resumed() {
        // Give up: the store may have been restored from a backup while disconnected.
        end.complete(null);
    }

    @Override
    public void compacted() {
        end.complete(null);
    }
}
