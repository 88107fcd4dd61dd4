package io.myriad.control.informer;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.ResourceVersions;

/** Whether a reflector has caught up with its server. One thread at a time reports, and any may ask. */
final class Freshness {
    /** A server does not mark the end of the events that it replays, so a pause of this length counts as their end. */
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** How long a watch that the server has ended in order may take to resume, before changes count as missing. */
    static final long RESUME_NANOS = TimeUnit.SECONDS.toNanos(2);

    private enum State {
        STALE, REPLAYING, CURRENT, RESUMING
    }

    private final LongSupplier nanoTime;
    private volatile State state = State.STALE;
    private volatile long progressNanos;
    private volatile @Nullable Long failingSinceNanos;
    private String serverVersion = "";

    Freshness(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void interrupted() {
        state = State.STALE;
    }

    /** Reports that a list or watch has failed. */
    void failed() {
        interrupted();
        if (failingSinceNanos == null) {
            failingSinceNanos = nanoTime.getAsLong();
        }
    }

    /** Reports that a server has accepted a list or watch. */
    void accepted() {
        failingSinceNanos = null;
    }

    /** Returns the time since the first of the current series of failures; 0 if there is none. */
    long failingNanos() {
        Long since = failingSinceNanos;
        return since == null ? 0 : nanoTime.getAsLong() - since;
    }

    /** Reports that the server has ended the watch in order. */
    void ended() {
        if (state != State.RESUMING) {
            boolean current = isCurrent();
            progressNanos = nanoTime.getAsLong();
            state = current ? State.RESUMING : State.STALE;
        }
    }

    void listed() {
        state = State.CURRENT;
    }

    /** Reports the server's resource version before a watch is resumed. */
    void resuming(String version) {
        serverVersion = version;
    }

    /** Reports that a watch is open, and has delivered all events up to a version. */
    void reached(String version) {
        if (state == State.RESUMING && isCurrent()) {
            state = State.CURRENT;
        } else if (state != State.CURRENT) {
            progressNanos = nanoTime.getAsLong();
            state = ResourceVersions.isOlder(version, serverVersion) ? State.REPLAYING : State.CURRENT;
        }
    }

    boolean isCurrent() {
        return switch (state) {
            case STALE -> false;
            case REPLAYING -> nanoTime.getAsLong() - progressNanos >= QUIET_NANOS;
            case CURRENT -> true;
            case RESUMING -> nanoTime.getAsLong() - progressNanos < RESUME_NANOS;
        };
    }
}
