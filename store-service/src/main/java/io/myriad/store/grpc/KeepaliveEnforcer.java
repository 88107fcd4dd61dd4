package io.myriad.store.grpc;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Disconnects clients that send keepalive pings too often, as specified in gRPC's <a
 * href="https://github.com/grpc/proposal/blob/master/A8-client-side-keepalive.md">proposal A8</a>: two excess pings
 * are tolerated, and the count is reset when the server sends something.
 */
final class KeepaliveEnforcer {

    private static final int MAX_STRIKES = 2;
    private static final long DEFAULT_MIN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long WITHOUT_CALLS_NANOS = TimeUnit.HOURS.toNanos(2);

    private final long minIntervalNanos;
    private final long minIntervalWithoutCallsNanos;
    private final LongSupplier nanoTime;
    private long last;
    private boolean any;
    private int strikes;

    /**
     * @param pingMillis minimum interval between pings; 0 for gRPC's default of five minutes, or two hours without
     *         active calls
     */
    KeepaliveEnforcer(long pingMillis, LongSupplier nanoTime) {
        this.minIntervalNanos = pingMillis > 0 ? TimeUnit.MILLISECONDS.toNanos(pingMillis) : DEFAULT_MIN_INTERVAL_NANOS;
        this.minIntervalWithoutCallsNanos = pingMillis > 0 ? minIntervalNanos : WITHOUT_CALLS_NANOS;
        this.nanoTime = nanoTime;
    }

    /** Records a ping; returns false if the client has sent too many and must be disconnected. */
    boolean admits(boolean calls) {
        long now = nanoTime.getAsLong();
        if (any && now - last < (calls ? minIntervalNanos : minIntervalWithoutCallsNanos)) {
            return ++strikes <= MAX_STRIKES;
        }
        any = true;
        last = now;
        return true;
    }

    /** Resets the count of excess pings. Called when the server sends a response. */
    void forget() {
        any = false;
        strikes = 0;
    }
}
