package io.myriad.hollow;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tracks the lists that a starting simulator waits for. Thread-safe. */
final class InitialLists {
    /** Lists that make no progress for this long may never end, as when a stored pod is unreadable. */
    static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LongSupplier nanoTime;
    private int pending;
    private long progressNanos;
    private boolean over;

    InitialLists(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void add(CompletableFuture<?> listed) {
        pending++;
        progressNanos = nanoTime.getAsLong();
        var _ = listed.thenRun(this::ended);
    }

    private synchronized void ended() {
        pending--;
        progressNanos = nanoTime.getAsLong();
    }

    /** Whether the lists have ended or stalled. Once this has returned true, later lists do not count. */
    synchronized boolean areOver() {
        over |= pending == 0 || nanoTime.getAsLong() - progressNanos >= STALL_NANOS;
        return over;
    }
}
