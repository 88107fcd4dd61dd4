package io.myriad.apiserver.cache;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * The posting list of one indexed value: a sorted array of object numbers while it is short, a bitmap otherwise.
 * Immutable.
 */
final class PostingList {
    private static final int MAX_ARRAY_SIZE = 32;
    static final PostingList EMPTY = new PostingList(new int[0], null);

    private final int[] array;
    private final @Nullable RoaringBitmap bitmap;

    private PostingList(int[] array, @Nullable RoaringBitmap bitmap) {
        this.array = array;
        this.bitmap = bitmap;
    }

    /** Creates a posting list from a bitmap, which must not be modified afterwards. */
    static PostingList of(RoaringBitmap ordinals) {
        if (ordinals.getCardinality() <= MAX_ARRAY_SIZE) {
            return new PostingList(ordinals.toArray(), null);
        }
        ordinals.runOptimize();
        ordinals.trim();
        return new PostingList(EMPTY.array, ordinals);
    }

    int cardinality() {
        return bitmap == null ? array.length : bitmap.getCardinality();
    }

    PostingList with(int ordinal) {
        if (bitmap != null) {
            RoaringBitmap copy = bitmap.clone();
            copy.add(ordinal);
            return new PostingList(array, copy);
        }
        int at = Arrays.binarySearch(array, ordinal);
        if (at >= 0) {
            return this;
        }
        int[] copy = new int[array.length + 1];
        System.arraycopy(array, 0, copy, 0, -at - 1);
        copy[-at - 1] = ordinal;
        System.arraycopy(array, -at - 1, copy, -at, array.length + at + 1);
        return copy.length > MAX_ARRAY_SIZE
                ? new PostingList(EMPTY.array, RoaringBitmap.bitmapOf(copy))
                : new PostingList(copy, null);
    }

    PostingList without(int ordinal) {
        if (bitmap != null) {
            RoaringBitmap copy = bitmap.clone();
            copy.remove(ordinal);
            return copy.getCardinality() <= MAX_ARRAY_SIZE / 2
                    ? new PostingList(copy.toArray(), null)
                    : new PostingList(array, copy);
        }
        int at = Arrays.binarySearch(array, ordinal);
        if (at < 0) {
            return this;
        }
        int[] copy = new int[array.length - 1];
        System.arraycopy(array, 0, copy, 0, at);
        System.arraycopy(array, at + 1, copy, at, copy.length - at);
        return new PostingList(copy, null);
    }

    /** Adds the ordinals of this list to a bitmap. */
    void addTo(RoaringBitmap set) {
        if (bitmap != null) {
            set.or(bitmap);
        } else {
            set.add(array);
        }
    }
}
