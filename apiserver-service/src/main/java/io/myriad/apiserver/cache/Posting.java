package io.myriad.apiserver.cache;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * The posting list of one indexed value: a sorted array of object numbers while it is short, a bitmap otherwise.
 * Immutable.
 */
final class Posting {
    private static final int MAX_FEW = 32;
    static final Posting EMPTY = new Posting(new int[0], null);

    private final int[] few;
    private final @Nullable RoaringBitmap many;

    private Posting(int[] few, @Nullable RoaringBitmap many) {
        this.few = few;
        this.many = many;
    }

    /** Creates a posting list from a bitmap, which must not be modified afterwards. */
    static Posting of(RoaringBitmap ordinals) {
        if (ordinals.getCardinality() <= MAX_FEW) {
            return new Posting(ordinals.toArray(), null);
        }
        ordinals.runOptimize();
        ordinals.trim();
        return new Posting(EMPTY.few, ordinals);
    }

    int cardinality() {
        return many == null ? few.length : many.getCardinality();
    }

    Posting with(int ordinal) {
        if (many != null) {
            RoaringBitmap copy = many.clone();
            copy.add(ordinal);
            return new Posting(few, copy);
        }
        int at = Arrays.binarySearch(few, ordinal);
        if (at >= 0) {
            return this;
        }
        int[] copy = new int[few.length + 1];
        System.arraycopy(few, 0, copy, 0, -at - 1);
        copy[-at - 1] = ordinal;
        System.arraycopy(few, -at - 1, copy, -at, few.length + at + 1);
        return copy.length > MAX_FEW ? new Posting(EMPTY.few, RoaringBitmap.bitmapOf(copy)) : new Posting(copy, null);
    }

    Posting without(int ordinal) {
        if (many != null) {
            RoaringBitmap copy = many.clone();
            copy.remove(ordinal);
            return copy.getCardinality() <= MAX_FEW / 2
                    ? new Posting(copy.toArray(), null)
                    : new Posting(few, copy);
        }
        int at = Arrays.binarySearch(few, ordinal);
        if (at < 0) {
            return this;
        }
        int[] copy = new int[few.length - 1];
        System.arraycopy(few, 0, copy, 0, at);
        System.arraycopy(few, at + 1, copy, at, copy.length - at);
        return new Posting(copy, null);
    }

    /** Adds the ordinals of this list to a bitmap. */
    void addTo(RoaringBitmap set) {
        if (many != null) {
            set.or(many);
        } else {
            set.add(few);
        }
    }
}
