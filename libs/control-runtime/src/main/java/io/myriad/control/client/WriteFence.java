package io.myriad.control.client;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Admits writes only while this replica is certainly the leader, and tracks in-flight writes. A leader that hands over
 * closes the fence and releases its lease after the last response, so that no write of its term can follow one of the
 * next. Thread-safe.
 */
public final class WriteFence {
    private final BooleanSupplier leads;
    private final ReentrantLock lock = new ReentrantLock();
    private final Set<CompletableFuture<?>> inFlight = new HashSet<>();
    private final Map<String, Long> written = new ConcurrentHashMap<>();
    private volatile boolean open;
    private boolean outcomeUnknown;
    private @Nullable CompletableFuture<Void> closing;

    /**
     * Creates a closed fence. {@code leads} tells whether this process still holds its lease, and must be thread-safe.
     */
    public WriteFence(BooleanSupplier leads) {
        this.leads = leads;
    }

    /** Admits writes from now on, for as long as this process certainly holds the lease. */
    public void open() {
        written.clear(); // the store may have been restored since an earlier term, which invalidates its versions
        open = true;
    }

    /**
     * Stops admitting writes.
     *
     * @param graceMillis how long in-flight writes may take before they are cancelled
     * @return completes when no write is in flight; fails with {@link TransportException} if one was cancelled or its
     *         outcome is unknown, so that the server may still execute it
     */
    public CompletableFuture<Void> close(long graceMillis) {
        CompletableFuture<Void> drained;
        lock.lock();
        try {
            open = false;
            if (closing != null) {
                return closing;
            }
            if (inFlight.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            outcomeUnknown = false;
            drained = new CompletableFuture<>();
            closing = drained;
        } finally {
            lock.unlock();
        }
        CompletableFuture.delayedExecutor(graceMillis, TimeUnit.MILLISECONDS).execute(() -> giveUp(drained));
        return drained;
    }

    private void giveUp(CompletableFuture<Void> drained) {
        List<CompletableFuture<?>> left;
        lock.lock();
        try {
            left = closing == drained ? List.copyOf(inFlight) : List.of();
        } finally {
            lock.unlock();
        }
        left.forEach(write -> write.cancel(true));
    }

    /**
     * Returns the highest resource version that the writes produced, by group resource, such as
     * {@code replicasets.apps}.
     */
    public Map<String, Long> written() {
        return Map.copyOf(written);
    }

    /**
     * Records the resource version that a write produced. Call it from the {@code succeeded} callback of {@link #pass}.
     */
    void wrote(String groupResource, String resourceVersion) {
        try {
            written.merge(groupResource, Long.parseLong(resourceVersion), Math::max);
        } catch (NumberFormatException e) {
            // A Status instead of an object, or a server with non-numeric resource versions.
        }
    }

    /** Whether a write may be sent now. */
    boolean admits() {
        return open && leads.getAsBoolean();
    }

    /**
     * Sends a write if the fence admits it.
     *
     * @param write sends the request and must not throw; cancelling its future aborts the request
     * @param succeeded receives the response before the write counts as completed
     */
    <T> CompletableFuture<T> pass(Supplier<CompletableFuture<T>> write, Consumer<T> succeeded) {
        CompletableFuture<T> answer;
        lock.lock();
        try {
            if (!admits()) {
                return CompletableFuture.failedFuture(new TransportException.NotLeader(false));
            }
            answer = write.get();
            inFlight.add(answer);
        } finally {
            lock.unlock();
        }
        answer.whenComplete((response, error) -> {
            try {
                if (error == null) {
                    succeeded.accept(response);
                }
            } finally {
                answered(answer, error);
            }
        });
        return answer;
    }

    private void answered(CompletableFuture<?> write, @Nullable Throwable error) {
        CompletableFuture<Void> drained = null;
        boolean inDoubt = false;
        lock.lock();
        try {
            inFlight.remove(write);
            Throwable cause = Futures.unwrap(error);
            outcomeUnknown |= ApiClient.mayBeApplied(cause);
            if (closing != null && inFlight.isEmpty()) {
                drained = closing;
                closing = null;
                inDoubt = outcomeUnknown;
            }
        } finally {
            lock.unlock();
        }
        if (drained == null) {
            return;
        }
        if (inDoubt) {
            drained.completeExceptionally(new TransportException("a write is still in flight", true, null));
        } else {
            drained.complete(null);
        }
    }

}
