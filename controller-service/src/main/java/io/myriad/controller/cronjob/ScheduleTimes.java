package io.myriad.controller.cronjob;

import java.time.Duration;
import java.time.Instant;

import org.jspecify.annotations.Nullable;

import io.myriad.api.value.CronSchedule;

/**
 * Computes the run times of a CronJob. Of several missed runs, only the most recent is started. Has no side effects.
 *
 * @param last the last schedule time, or else the creation time
 * @param deadline the starting deadline, or null
 */
record ScheduleTimes(CronSchedule schedule, Instant last, @Nullable Duration deadline) {
    private static final int MISSED_MANY = 100;
    /** Added to the requeue delay to tolerate clock skew. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    /**
     * The scheduled times since a given time.
     *
     * @param latest the most recent one, or null if there is none
     * @param missed their approximate number
     */
    record Due(@Nullable Instant latest, long missed) {
        private static final Due NONE = new Due(null, 0);

        boolean tooMany() {
            return missed > MISSED_MANY;
        }
    }

    /**
     * Returns the run that is due now.
     *
     * @throws IllegalArgumentException if the schedule never fires
     */
    Due due(Instant now) {
        Instant earliest = deadline == null ? last : now.minus(deadline);
        return since(earliest.isAfter(last) ? earliest : last, now);
    }

    /**
     * Finds the most recent scheduled time. Estimates it first, to avoid iterating over every missed run after a long
     * outage.
     */
    private Due since(Instant earliest, Instant now) {
        Instant first = schedule.next(earliest);
        if (first != null && now.isBefore(first)) {
            return Due.NONE;
        }
        Instant second = first == null ? null : schedule.next(first);
        if (first == null || second == null) {
            throw new IllegalArgumentException("time difference between two schedules is less than 1 second");
        }
        if (now.isBefore(second)) {
            return new Due(first, 1);
        }
        long period = Duration.between(first, second).toSeconds();
        long missed = Duration.between(first, now).toSeconds() / period + 1;
        Instant latest = null;
        Instant time = schedule.next(first.plusSeconds((missed - 2) * period));
        while (time != null && !time.isAfter(now)) {
            latest = time;
            time = schedule.next(time);
        }
        return new Due(latest, missed);
    }

    /** Returns the milliseconds until the next run. */
    long waitMillis(Instant now) {
        Instant from = now;
        try {
            Due due = since(last, now);
            from = due.latest() != null ? due.latest() : due.missed() == 0 ? last : now;
        } catch (IllegalArgumentException e) {
            // the schedule has no run times now, but may have some in later years
        }
        Instant next = schedule.next(from);
        return next == null
                ? Duration.ofDays(365).toMillis()
                : Math.max(1, Duration.between(now, next.plus(MARGIN)).toMillis());
    }
}
