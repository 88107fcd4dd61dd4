package io.myriad.local.rolling;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A deadline that starts again whenever a service reports progress in loading its data or catching up. */
final class ProgressDeadline {
    /** Progress counts for this long, since a member that keeps falling behind reports it too. */
    static final Duration PROGRESS_LIMIT = Duration.ofHours(1);

    private final Duration limit;
    private final long startNanos;
    private final Map<String, Long> positions = new HashMap<>();
    private long progressNanos;

    ProgressDeadline(Duration limit, long nowNanos) {
        this.limit = limit;
        this.startNanos = nowNanos;
        this.progressNanos = nowNanos;
    }

    /** Records a service's counter of progress, which is 0 if the service does not respond or has none. */
    void observe(String service, long position, long nowNanos) {
        if (position != 0 && !Long.valueOf(position).equals(positions.put(service, position))
                && nowNanos - startNanos < PROGRESS_LIMIT.toNanos()) {
            progressNanos = nowNanos;
        }
    }

    boolean hasPassed(long nowNanos) {
        return nowNanos - progressNanos > limit.toNanos();
    }

    /** Returns the time from the start to the current deadline. */
    Duration length() {
        return limit.plusNanos(progressNanos - startNanos);
    }
}
