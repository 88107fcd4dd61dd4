package io.myriad.controller.certificates;

import java.time.Duration;
import java.time.Instant;

/** The validity period of a certificate. */
record Validity(Instant start, Instant end) {
    /** Tolerates clients whose clocks are behind. */
    private static final Duration BACKDATE = Duration.ofMinutes(5);
    private static final Duration SHORTEST = Duration.ofMinutes(10);
    /** Certificates shorter than this do not have the backdating deducted from their duration. */
    private static final Duration SHORT = Duration.ofHours(8);

    /**
     * @param requestedSeconds the request's {@code expirationSeconds}, or 0 if unset
     * @param longest the signer's maximum duration
     */
    static Validity of(Instant now, long requestedSeconds, Duration longest, Instant authorityEnd) {
        Duration duration = longest;
        if (requestedSeconds != 0 && requestedSeconds <= longest.toSeconds()) {
            duration = Duration.ofSeconds(Math.max(requestedSeconds, SHORTEST.toSeconds()));
        }
        Instant end = now.plus(duration.compareTo(SHORT) < 0 ? duration : duration.minus(BACKDATE));
        return new Validity(now.minus(BACKDATE), end.isBefore(authorityEnd) ? end : authorityEnd);
    }
}
