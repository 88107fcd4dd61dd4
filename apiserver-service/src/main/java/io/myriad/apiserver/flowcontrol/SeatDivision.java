package io.myriad.apiserver.flowcontrol;

import java.util.List;

/** Divides seats among priority levels in proportion to their targets, within their bounds. */
final class SeatDivision {
    private static final int STEPS = 100;
    /** The minimum target, so that a level without demand still gets a share of the surplus. */
    private static final double MIN_TARGET = 0.001;

    /** A level's target number of seats, which is at least {@code lower}, and the bounds of its allocation. */
    record Claim(double lower, double upper, double target) {
        double seats(double fraction) {
            return Math.clamp(fraction * Math.max(target, MIN_TARGET), lower, upper);
        }
    }

    private SeatDivision() {}

    /**
     * Returns the fair fraction: the factor on all targets for which the bounded allocations add up to {@code seats}.
     */
    static double fraction(int seats, List<Claim> claims) {
        double low = 0;
        double high = claims.stream().mapToDouble(claim -> claim.upper / Math.max(claim.target, MIN_TARGET)).max()
                .orElse(0);
        for (int i = 0; i < STEPS && low < high; i++) {
            double middle = (low + high) / 2;
            if (claims.stream().mapToDouble(claim -> claim.seats(middle)).sum() < seats) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }
}
