package io.myriad.store.grpc;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Disconnects clients that send keepalive pings too often, as specified in gRPC's <a
 * href="https://github.com/grpc/proposal/blob/master/A8-client-side-keepalive.md">proposal A8</a>: two excess pings
 * are tolerated, and the count is reset when the server sends something.
 */
final class PingLimit {

    private static final int FORGIVEN = 2;
    private static final long USUAL_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long WITHOUT_CALLS_NANOS = TimeUnit.HOURS.toNanos(2);

    private final long leastNanos;
    private final long leastWithoutCallsNanos;
    private final LongSupplier nanoTime;
    private long last;
    private boolean any;
    private int tooMany;

    /**
     * @param pingMillis minimum interval between pings; 0 for gRPC's default of five minutes, or two hours without
     *         active calls
     */
    PingLimit(long pingMillis, LongSupplier nanoTime) {
        this.leastNanos = pingMillis > 0 ? TimeUnit.MILLISECONDS.toNanos(pingMillis) : USUAL_NANOS;
        this.leastWithoutCallsNanos = pingMillis > 0 ? leastNanos : WITHOUT_CALLS_NANOS;
        this.nanoTime = nanoTime;
    }

    /** Records a ping; returns false if the client has sent too many and must be disconnected. */
    boolean admits(boolean calls) {
        long now = nanoTime.getAsLong();
        if (any && now - last < (calls ? leastNanos : leastWithoutCallsNanos)) {
            return ++tooMany <= FORGIVEN;
        }
        any = true;
        last = now;
        return true;
    }

    /** Resets the count of excess pings. Called when the server sends a response. */
    void forget() {
        any = false;
        tooMany = 0;
    }
}
