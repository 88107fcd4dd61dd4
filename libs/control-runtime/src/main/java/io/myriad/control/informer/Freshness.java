package io.myriad.control.informer;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.myriad.api.value.ResourceVersions;

/** Whether a reflector has caught up with its server. One thread at a time reports, and any may ask. */
final class Freshness {
    /** A server does not mark the end of the events that it replays, so a pause of this length counts as their end. */
    static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum State {
        STALE, REPLAYING, CURRENT
    }

    private final LongSupplier nanoTime;
    private volatile State state = State.STALE;
    private volatile long progressNanos;
    private String serverVersion = "";

    Freshness(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void interrupted() {
        state = State.STALE;
    }

    void listed() {
        state = State.CURRENT;
    }

    /** Reports the server's resource version before a watch is resumed. */
    void resuming(String version) {
        if (isCurrent()) {
            state = State.CURRENT;
        }
        serverVersion = version;
    }

    /** Reports that a watch is open, and has delivered all events up to a version. */
    void reached(String version) {
        if (state != State.CURRENT) {
            progressNanos = nanoTime.getAsLong();
            state = ResourceVersions.isOlder(version, serverVersion) ? State.REPLAYING : State.CURRENT;
        }
    }

    boolean isCurrent() {
        return switch (state) {
            case STALE -> false;
            case REPLAYING -> nanoTime.getAsLong() - progressNanos >= QUIET_NANOS;
            case CURRENT -> true;
        };
    }
}
