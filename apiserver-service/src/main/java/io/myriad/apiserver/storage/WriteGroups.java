package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.myriad.process.Carriers;

/**
 * Sends the writes of a saturated server in groups. While other requests wait for a processor, a write waits for
 * theirs, so that they share one call, one log entry, one fsync and one round of thread switches. Without such a backlog, it is
 * sent at once. Thread-safe.
 */
final class WriteGroups<T> {
    /** The number of runnable threads from which writes are grouped. */
    static final int MIN_BACKLOG = 4;
    static final int MAX_GROUP_SIZE = 48;
    private static final long MAX_DELAY_MILLIS = 10;

    private final LongSupplier backlog;
    private final Executor later;
    private final Consumer<List<T>> sender;
    private List<T> open = new ArrayList<>();

    /**
     * @param backlog the number of threads that wait for a processor
     * @param later runs a task after the maximum delay of a write
     * @param sender sends a group without blocking
     */
    WriteGroups(LongSupplier backlog, Executor later, Consumer<List<T>> sender) {
        this.sender = sender;
        this.backlog = backlog;
        this.later = later;
    }

    /** Creates groups for requests that run on virtual threads. */
    static <T> WriteGroups<T> ofVirtualThreads(Consumer<List<T>> sender) {
        return new WriteGroups<>(
                Carriers::backlog,
                CompletableFuture.delayedExecutor(MAX_DELAY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run), sender);
    }

    /** Sends a write, now or with its group. */
    void add(T write) {
        List<T> group;
        int size;
        synchronized (this) {
            group = open;
            group.add(write);
            size = group.size();
        }
        if (size >= MAX_GROUP_SIZE || backlog.getAsLong() < MIN_BACKLOG) {
            send(group);
        } else if (size == 1) {
            later.execute(() -> send(group));
        }
    }

    @SuppressWarnings("ReferenceEquality") // a group is identified by its list
    private void send(List<T> group) {
        synchronized (this) {
            if (open != group) {
                return;
            }
            open = new ArrayList<>();
        }
        sender.accept(group);
    }
}
