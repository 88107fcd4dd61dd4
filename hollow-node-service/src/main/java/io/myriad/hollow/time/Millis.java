package io.myriad.hollow.time;

/** Arithmetic on times and durations in milliseconds that does not overflow. */
public final class Millis {
    /** A time that is never reached. */
    public static final long NEVER = Long.MAX_VALUE;

    private Millis() {}

    /** Converts seconds from a spec, limited so that adding them to a time cannot overflow. */
    public static long ofSeconds(long seconds) {
        return Math.clamp(seconds, 0, Integer.MAX_VALUE) * 1_000L;
    }

    /** Returns the time after a delay, or {@link #NEVER} if that overflows. */
    public static long after(long time, long delayMillis) {
        return delayMillis > NEVER - time ? NEVER : time + delayMillis;
    }
}
