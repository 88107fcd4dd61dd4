package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.myriad.apiserver.share.Urgency;
import io.myriad.process.BriefLock;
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
    static final int MAX_SIZE_WITH_HEARTBEATS = 320;
    /** A group with heartbeats is delayed up to this many times while the backlog lasts, and any other once. */
    static final int MAX_DELAYS = 6;
    private static final int BURST_SIZE = 64;
    private static final long DELAY_MILLIS = 10;

    /** How a write affects its group. */
    enum Kind {
        /** Is sent at once, with its group. */
        URGENT,
        ORDINARY,
        /** Renews the Lease of a node. These are small, and arrive in bursts. */
        HEARTBEAT;

        static Kind of(Urgency urgency) {
            return switch (urgency) {
                case LEADER_ELECTION, INTERACTIVE -> URGENT;
                case HEARTBEAT -> HEARTBEAT;
                case BULK -> ORDINARY;
            };
        }
    }

    private final LongSupplier backlog;
    private final BriefLock lock = new BriefLock();
    private final Executor later;
    private final Consumer<List<T>> sender;
    private List<T> open = new ArrayList<>();
    /** The number of ordinary writes in the open group. */
    private int ordinary;

    /**
     * @param backlog the number of threads that wait for a processor
     * @param later runs a task after a short delay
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
                CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run), sender);
    }

    /** Sends a write, now or with its group. */
    void add(T write, Kind kind) {
        List<T> group;
        int size;
        boolean full;
        try (var _ = lock.hold()) {
            group = open;
            group.add(write);
            size = group.size();
            ordinary += kind == Kind.ORDINARY ? 1 : 0;
            full = ordinary >= MAX_GROUP_SIZE || size >= MAX_SIZE_WITH_HEARTBEATS;
        }
        // The last writes of a burst would otherwise follow their group one by one.
        if (full || kind == Kind.URGENT || backlog.getAsLong() < (size < BURST_SIZE ? MIN_BACKLOG : 1)) {
            send(group);
        } else if (size == 1) {
            later.execute(() -> delayed(group, 1));
        }
    }

    private void delayed(List<T> group, int delays) {
        if (delays < MAX_DELAYS && isOpenBurst(group) && backlog.getAsLong() >= MIN_BACKLOG) {
            later.execute(() -> delayed(group, delays + 1));
        } else {
            send(group);
        }
    }

    /** Whether a group has not been sent, and has heartbeats. */
    @SuppressWarnings("ReferenceEquality") // a group is identified by its list
    private boolean isOpenBurst(List<T> group) {
        try (var _ = lock.hold()) {
            return open == group && ordinary < group.size();
        }
    }

    @SuppressWarnings("ReferenceEquality") // a group is identified by its list
    private void send(List<T> group) {
        try (var _ = lock.hold()) {
            if (open != group) {
                return;
            }
            open = new ArrayList<>();
            ordinary = 0;
        }
        sender.accept(group);
    }
}
