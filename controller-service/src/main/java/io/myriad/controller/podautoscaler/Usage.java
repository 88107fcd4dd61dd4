package io.myriad.controller.podautoscaler;

import java.time.Duration;
import java.time.Instant;

/**
 * A metric sample of one pod.
 *
 * @param milli the value in milli-units
 * @param time the time of the sample
 * @param window the period before that time which the sample covers
 */
record Usage(long milli, Instant time, Duration window) {
    /** Returns an assumed sample, for a pod without a usable one. */
    static Usage assumed(long milli) {
        return new Usage(milli, Instant.EPOCH, Duration.ZERO);
    }
}
