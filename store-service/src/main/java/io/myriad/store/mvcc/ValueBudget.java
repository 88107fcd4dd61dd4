package io.myriad.store.mvcc;

/**
 * Memory limits of a store.
 *
 * @param valueBytes limit for values
 * @param storeBytes limit for values and index together. The index is always in memory; values get the rest
 */
public record ValueBudget(long valueBytes, long storeBytes) {

    private static final int RESULTS_IN_STORE = 4;
    private static final long MIN_RESULT_BYTES = 16 << 20;

    /** Keeps all values in memory. */
    public static final ValueBudget UNLIMITED = new ValueBudget(Long.MAX_VALUE, Long.MAX_VALUE);

    /**
     * Returns the maximum size of the evicted values that may be read for one result. It always allows at least one
     * value.
     */
    public long resultBytes() {
        return Math.max(storeBytes / RESULTS_IN_STORE, MIN_RESULT_BYTES);
    }

    /** Returns the memory available for values when the index has the given size. */
    long valueBytesBesideIndex(long indexBytes) {
        return Math.min(valueBytes, Math.max(0, storeBytes - indexBytes));
    }
}
