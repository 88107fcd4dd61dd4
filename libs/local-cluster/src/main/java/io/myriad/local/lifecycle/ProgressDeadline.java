package io.myriad.local.lifecycle;

import java.time.Duration;
import java.util.regex.Pattern;

/**
 * A deadline that starts again when a service reports progress: the same problem as before with other numbers, such as
 * the received part of a snapshot, or the objects in its caches.
 */
final class ProgressDeadline {
    /** Progress counts for this long, since the numbers also change for a member that keeps falling behind. */
    static final Duration PROGRESS_LIMIT = Duration.ofHours(1);
    /** A number that stands alone, unlike the port of a server that refuses connections. */
    private static final Pattern NUMBER = Pattern.compile("(?<= )[0-9][0-9.,]*(?= )");

    private final Duration limit;
    private final long startNanos;
    private long progressNanos;
    private String last = "";

    ProgressDeadline(Duration limit, long nowNanos) {
        this.limit = limit;
        this.startNanos = nowNanos;
        this.progressNanos = nowNanos;
    }

    void observe(String problem, long nowNanos) {
        if (!problem.equals(last) && withoutNumbers(problem).equals(withoutNumbers(last))
                && nowNanos - startNanos < PROGRESS_LIMIT.toNanos()) {
            progressNanos = nowNanos;
        }
        last = problem;
    }

    boolean hasPassed(long nowNanos) {
        return nowNanos - progressNanos > limit.toNanos();
    }

    /** Returns the time from the start to the current deadline. */
    Duration length() {
        return limit.plusNanos(progressNanos - startNanos);
    }

    private static String withoutNumbers(String text) {
        return NUMBER.matcher(text).replaceAll("");
    }
}
