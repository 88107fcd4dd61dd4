package io.myriad.cel;

/**
 * The minimum and maximum of an estimated size or cost. Unbounded values have the largest unsigned 64-bit integer as
 * their maximum.
 */
record EstimateRange(double min, double max) {
    static final double UNLIMITED = 0x1p64;
    static final EstimateRange UNKNOWN = new EstimateRange(0, UNLIMITED);
    static final EstimateRange NONE = new EstimateRange(0, 0);

    static EstimateRange of(double value) {
        return new EstimateRange(value, value);
    }

    EstimateRange plus(EstimateRange other) {
        return new EstimateRange(Math.min(UNLIMITED, min + other.min), Math.min(UNLIMITED, max + other.max));
    }

    EstimateRange times(EstimateRange other) {
        return new EstimateRange(Math.min(UNLIMITED, min * other.min), Math.min(UNLIMITED, max * other.max));
    }

    EstimateRange times(double factor) {
        return new EstimateRange(Math.min(UNLIMITED, Math.ceil(min * factor)),
                Math.min(UNLIMITED, Math.ceil(max * factor)));
    }

    /** Returns the smallest range that covers both ranges. */
    EstimateRange or(EstimateRange other) {
        return new EstimateRange(Math.min(min, other.min), Math.max(max, other.max));
    }
}
