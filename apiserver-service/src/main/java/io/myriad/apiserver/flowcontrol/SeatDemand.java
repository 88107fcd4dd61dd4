package io.myriad.apiserver.flowcontrol;

/** Accumulates time-weighted statistics of a priority level's seat demand. */
final class SeatDemand {
    /**
     * The time-weighted seat demand of a period.
     *
     * @param highest the high-water mark
     */
    record Period(double average, double deviation, int highest) {}

    private long nanos;
    private double sum;
    private double squares;
    private int highest;

    void add(int seats, long elapsedNanos) {
        nanos += elapsedNanos;
        sum += (double) seats * elapsedNanos;
        squares += (double) seats * seats * elapsedNanos;
        highest = Math.max(highest, seats);
    }

    /** Ends a period and begins the next one. */
    Period next() {
        double average = nanos == 0 ? 0 : sum / nanos;
        double variance = nanos == 0 ? 0 : squares / nanos - average * average;
        Period period = new Period(average, Math.sqrt(Math.max(0, variance)), highest);
        nanos = 0;
        sum = 0;
        squares = 0;
        highest = 0;
        return period;
    }
}
