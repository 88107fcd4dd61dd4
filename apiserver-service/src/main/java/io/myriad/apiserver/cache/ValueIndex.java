package io.myriad.apiserver.cache;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

import io.myriad.apiserver.storage.CachedObject;

/**
 * An index of one field or label key. Built in slices and updated by the writer; readable by all threads once
 * complete. The set of each value is immutable and replaced as a whole.
 */
final class ValueIndex {
    private final Function<CachedObject, @Nullable String> valueOf;
    private final ConcurrentHashMap<String, PostingList> postings = new ConcurrentHashMap<>();
    /** The mutable posting lists while the index is being built; null afterwards. */
    private @Nullable Map<String, RoaringBitmap> building = new HashMap<>();

    /** @param valueOf extracts the indexed value from an object; returns null if the object has none */
    ValueIndex(Function<CachedObject, @Nullable String> valueOf) {
        this.valueOf = valueOf;
    }

    @Nullable
    String value(@Nullable CachedObject object) {
        return object == null || object instanceof CachedObject.Unreadable ? null : valueOf.apply(object);
    }

    boolean isBuilding() { return building != null; }

    void add(String value, int ordinal) {
        if (building != null) {
            building.computeIfAbsent(value, unseen -> new RoaringBitmap()).add(ordinal);
        } else {
            postings.put(value, postings.getOrDefault(value, PostingList.EMPTY).with(ordinal));
        }
    }

    void remove(String value, int ordinal) {
        if (building != null) {
            RoaringBitmap set = building.get(value);
            if (set != null) {
                set.remove(ordinal);
            }
            return;
        }
        PostingList rest = postings.getOrDefault(value, PostingList.EMPTY).without(ordinal);
        if (rest.cardinality() == 0) {
            postings.remove(value);
        } else {
            postings.put(value, rest);
        }
    }

    /** Ends building; afterwards the index may be read. */
    void finish() {
        Map<String, RoaringBitmap> sets = building;
        if (sets != null) {
            building = null;
            sets.forEach((value, set) -> {
                if (!set.isEmpty()) {
                    postings.put(value, PostingList.of(set));
                }
            });
        }
    }

    /** Returns the total size of the posting lists of these values. */
    long cardinality(Collection<String> values) {
        long total = 0;
        for (String value : values) {
            total += postings.getOrDefault(value, PostingList.EMPTY).cardinality();
        }
        return total;
    }

    /** Returns the ordinals of the objects that have one of the values. */
    RoaringBitmap objects(Collection<String> values) {
        RoaringBitmap set = new RoaringBitmap();
        for (String value : values) {
            postings.getOrDefault(value, PostingList.EMPTY).addTo(set);
        }
        return set;
    }

    /** Returns all indexed values. */
    Collection<String> values() {
        return postings.keySet();
    }

    int distinctValues() {
        return postings.size();
    }
}
