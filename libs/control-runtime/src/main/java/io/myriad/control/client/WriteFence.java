package io.myriad.control.client;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * Lets writes pass only while this replica is certainly the leader, and tracks writes in flight. A leader that hands
 * over closes the fence and releases its lease after the last response, so that no write of its term can follow one of
 * the next. Thread-safe.
 */
public final class WriteFence {
    private final BooleanSupplier leads;
    private final ReentrantLock lock = new ReentrantLock();
    private final Set<CompletableFuture<?>> underWay = new HashSet<>();
    private final Map<String, Long> written = new ConcurrentHashMap<>();
    private volatile boolean open;
    private boolean doubtful;
    private @Nullable CompletableFuture<Void> closing;

    /** A closed fence. {@code leads} says whether this process may write by what it knows of its lease; any thread. */
    public WriteFence(BooleanSupplier leads) {
        this.leads = leads;
    }

    /** Lets writes pass from now on, as long as leadership is beyond doubt. */
    public void open() {
        written.clear(); // versions of an earlier term may be those of a store that was restored since
        open = true;
    }

    /**
     * Lets nothing pass any more.
     *
     * @param graceMillis how long writes under way may still take; then they are given up
     * @return completes when none is under way; fails with {@link TransportException} when one was given up or broke off
     *         without an answer, so that the server may still carry it out
     */
    public CompletableFuture<Void> close(long graceMillis) {
        CompletableFuture<Void> drained;
        lock.lock();
        try {
            open = false;
            if (closing != null) {
                return closing;
            }
            if (underWay.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            doubtful = false;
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
            left = closing == drained ? List.copyOf(underWay) : List.of();
        } finally {
            lock.unlock();
        }
        left.forEach(write -> write.cancel(true));
    }

    /** The newest resourceVersion that the writes produced, by resource: {@code replicasets.apps}. */
    public Map<String, Long> written() {
        return Map.copyOf(written);
    }

    /** A write has produced an object of this version; to be called from {@code answered} of {@link #pass}. */
    void wrote(String groupResource, String resourceVersion) {
        try {
            written.merge(groupResource, Long.parseLong(resourceVersion), Math::max);
        } catch (NumberFormatException e) {
            // Not an object but a Status, or another server's versions.
        }
    }

    /** Whether a write may be sent now. */
    boolean admits() {
        return open && leads.getAsBoolean();
    }

    /**
     * Sends a write if it may pass now.
     *
     * @param write must not throw; cancelling its future gives the request up
     * @param succeeded gets the answer before the write counts as answered
     */
    <T> CompletableFuture<T> pass(Supplier<CompletableFuture<T>> write, Consumer<T> succeeded) {
        CompletableFuture<T> answer;
        lock.lock();
        try {
            if (!admits()) {
                return CompletableFuture.failedFuture(refusal(false));
            }
            answer = write.get();
            underWay.add(answer);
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
            underWay.remove(write);
            Throwable cause = Transport.unwrap(error);
            doubtful |= cause instanceof CancellationException
                    || cause instanceof TransportException broken && broken.mayHaveBeenSent();
            if (closing != null && underWay.isEmpty()) {
                drained = closing;
                closing = null;
                inDoubt = doubtful;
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

    /** What a write gets that may not pass. */
    static TransportException refusal(boolean mayHaveBeenSent) {
        return new TransportException("no longer the leader", mayHaveBeenSent, null);
    }
}
