package io.myriad.apiserver.http.overload;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory budget for request bodies that are being received or are queued. A user may use at most as much as remains
 * free: one user half, two users a third each, so that some is always left for the next. Thread-safe.
 */
public final class BodyBudget {
    /** The user name for requests that have not been authenticated yet. */
    public static final String UNKNOWN = "";

    private final long max;
    private final AtomicLong taken = new AtomicLong();
    private final Map<String, Long> held = new ConcurrentHashMap<>();

    public BodyBudget(long max) {
        this.max = max;
    }

    /** Reserves memory for a user, which must be released later. Returns false if the user's share is exhausted. */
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

    /** Returns the memory reserved by all users. */
    public long taken() {
        return taken.get();
    }
}
