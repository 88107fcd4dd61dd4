package io.myriad.store.mvcc;

import java.util.Arrays;

/**
 * The result of a range query.
 *
 * @param status whether the revision could be read; if not, the other components are empty
 * @param revision the store's revision at the time of the read
 * @param versions the key-values, in the first {@code size} elements; shared, must not be modified
 * @param size number of key-values
 * @param more whether the range has more keys than the limit allowed
 * @param count number of keys in the range at the revision, before revision filters and the limit
 */
public record RangeResult(RevisionStatus status, long revision, KeyVersion[] versions, int size, boolean more,
        long count) {

    private static final KeyVersion[] NONE = new KeyVersion[0];

    /**
     * Returns the key-values with their values, in revision order. Evicted values are read in batches during the
     * iteration and are not cached. The iterator throws the exceptions of {@link KeyVersion#keyValue}.
     */
    public Iterable<KeyVersion> whole() {
        KeyVersion[] sorted = Arrays.copyOf(versions, size);
        Arrays.sort(sorted, KeyVersion::compareRevisions);
        return new LoadingVersions(Arrays.asList(sorted));
    }

    static RangeResult unavailable(RevisionStatus status, long revision) {
        return new RangeResult(status, revision, NONE, 0, false, 0);
    }

    static RangeResult counted(long revision, long count) {
        return new RangeResult(RevisionStatus.AVAILABLE, revision, NONE, 0, false, count);
    }
}
