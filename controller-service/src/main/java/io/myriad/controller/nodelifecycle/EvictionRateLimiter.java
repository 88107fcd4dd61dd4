package io.myriad.controller.nodelifecycle;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Rate-limits the NoExecute tainting of nodes per zone, with a burst of one. Thread-safe. */
final class EvictionRateLimiter {
    private static final long LATER_MILLIS = TimeUnit.SECONDS.toMillis(10);

    private final Map<String, Long> lastNanos = new HashMap<>();

    /**
     * Requests permission to taint a node in a zone.
     *
     * @param perSecond the zone's eviction rate; 0 suspends tainting
     * @return 0 if the node may be tainted now, otherwise the milliseconds until the next attempt
     */
    synchronized long admit(String zone, double perSecond, long nowNanos) {
        if (perSecond <= 0) {
            return LATER_MILLIS;
        }
        long gapNanos = (long) (TimeUnit.SECONDS.toNanos(1) / perSecond);
        Long last = lastNanos.get(zone);
        if (last != null && nowNanos - last < gapNanos) {
            return Math.max(1, TimeUnit.NANOSECONDS.toMillis(last + gapNanos - nowNanos));
        }
        lastNanos.put(zone, nowNanos);
        return 0;
    }
}
