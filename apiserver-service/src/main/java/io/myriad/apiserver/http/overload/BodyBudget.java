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
    private final AtomicLong reserved = new AtomicLong();
    private final Map<String, Long> held = new ConcurrentHashMap<>();

    public BodyBudget(long max) {
        this.max = max;
    }

    /** Reserves memory for a user, which must be released later. Returns false if the user's share is exhausted. */
    public boolean reserve(String caller, int bytes) {
        if (bytes == 0) {
            return true;
        }
        long all = reserved.addAndGet(bytes);
        if (held.merge(caller, (long) bytes, Long::sum) <= max - all) {
            return true;
        }
        release(caller, bytes);
        return false;
    }

    public void release(String caller, int bytes) {
        if (bytes > 0) {
            held.computeIfPresent(caller, (same, all) -> all == bytes ? null : all - bytes);
            reserved.addAndGet(-bytes);
        }
    }

    /** Returns the memory reserved by all users. */
    public long reserved() {
        return reserved.get();
    }
}
