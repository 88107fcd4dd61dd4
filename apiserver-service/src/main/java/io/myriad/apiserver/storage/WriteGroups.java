package io.myriad.apiserver.storage;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Sends the writes of a saturated server in groups. While other requests wait for a processor, a write waits for
 * theirs, so that they share one log entry, one fsync and one round of thread switches. Without such a backlog, it is
 * sent at once. Thread-safe.
 */
final class WriteGroups {
    /** The number of runnable threads from which writes are grouped. */
    static final int MIN_BACKLOG = 4;
    static final int MAX_GROUP_SIZE = 48;
    private static final long MAX_DELAY_MILLIS = 10;

    private final LongSupplier backlog;
    private final Executor later;
    private List<Runnable> open = new ArrayList<>();

    /**
     * @param backlog the number of threads that wait for a processor
     * @param later runs a task after the maximum delay of a write
     */
    WriteGroups(LongSupplier backlog, Executor later) {
        this.backlog = backlog;
        this.later = later;
    }

    /** Creates groups for requests that run on virtual threads. */
    static WriteGroups ofVirtualThreads() {
        return new WriteGroups(
                ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)::getQueuedVirtualThreadCount,
                CompletableFuture.delayedExecutor(MAX_DELAY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** Starts a call, now or with its group. The call must not block. It is skipped if it is cancelled first. */
    <T> ListenableFuture<T> submit(Supplier<ListenableFuture<T>> call) {
        // Unlike Futures.submitAsync, cancelling this never interrupts the thread that sends the group.
        SettableFuture<T> result = SettableFuture.create();
        add(() -> {
            try {
                if (!result.isCancelled()) {
                    result.setFuture(call.get());
                }
            } catch (RuntimeException e) {
                result.setException(e);
            }
        });
        return result;
    }

    private void add(Runnable write) {
        List<Runnable> group;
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
    private void send(List<Runnable> group) {
        synchronized (this) {
            if (open != group) {
                return;
            }
            open = new ArrayList<>();
        }
        group.forEach(Runnable::run);
    }
}
