package io.myriad.apiserver.http.overload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory for request bodies that are being received, or wait. A user may use as much as is left for all others: a single
 * one at most half, two of them a third each, so that there is always some for the next. Thread-safe.
 */
public final class BodyBudget {
    /** Who has not been asked for a name yet. */
    public static final String UNKNOWN = "";

    private final long max;
    private final AtomicLong taken = new AtomicLong();
    private final Map<String, Long> held = new ConcurrentHashMap<>();

    public BodyBudget(long max) {
        this.max = max;
    }

    /** Takes memory for a caller; false when it may have no more. What was taken is to be given back. */
    public boolean take(String caller, int bytes) {
        if (bytes == 0) {
            return true;
        }
        long all = taken.addAndGet(bytes);
        if (held.merge(caller, (long) bytes, Long::sum) <= max - all) {
            return true;
        }
        give(caller, bytes);
        return false;
    }

    public void give(String caller, int bytes) {
        if (bytes > 0) {
            held.computeIfPresent(caller, (same, all) -> all == bytes ? null : all - bytes);
            taken.addAndGet(-bytes);
        }
    }

    /** What all callers hold together. */
    public long taken() {
        return taken.get();
    }
}
