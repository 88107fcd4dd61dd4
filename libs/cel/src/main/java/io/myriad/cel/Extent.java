package io.myriad.cel;

/**
 * The minimum and maximum of an estimated size or cost. Unbounded values have the largest unsigned 64-bit integer as
 * their maximum.
 */
record Extent(double min, double max) {
    static final double UNLIMITED = 0x1p64;
    static final Extent UNKNOWN = new Extent(0, UNLIMITED);
    static final Extent NONE = new Extent(0, 0);

    static Extent of(double value) {
        return new Extent(value, value);
    }

    Extent plus(Extent other) {
        return new Extent(Math.min(UNLIMITED, min + other.min), Math.min(UNLIMITED, max + other.max));
    }

    Extent times(Extent other) {
        return new Extent(Math.min(UNLIMITED, min * other.min), Math.min(UNLIMITED, max * other.max));
    }

    Extent times(double factor) {
        return new Extent(Math.min(UNLIMITED, Math.ceil(min * factor)), Math.min(UNLIMITED, Math.ceil(max * factor)));
    }

    /** Returns the smallest range that covers both ranges. */
    Extent or(Extent other) {
        return new Extent(Math.min(min, other.min), Math.max(max, other.max));
    }
}
