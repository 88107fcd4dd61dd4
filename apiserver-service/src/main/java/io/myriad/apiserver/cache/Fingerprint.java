package io.myriad.apiserver.cache;

/**
 * A 64-bit Bloom filter of the values by which watches select events: namespace, name and node name. It lets a watch
 * that starts in the past skip the events of other objects without loading them. The false positive rate is about 1 in
 * 400.
 */
final class Fingerprint {
    /** The empty fingerprint, which every fingerprint contains. */
    static final long NONE = 0;
    /** The fingerprint that contains every value. */
    static final long ALL = -1;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private Fingerprint() {}

    /** Returns the fingerprint of one value. Combine several with {@code |}. */
    static long of(String value) {
        long hash = (value.hashCode() + 1L) * GOLDEN_RATIO;
        return 1L << (hash >>> 58) | 1L << (hash >>> 52) | 1L << (hash >>> 46) | 1L << (hash >>> 40);
    }

    /** Whether {@code fingerprint} may contain all {@code wanted} values. There are no false negatives. */
    static boolean mayContain(long fingerprint, long wanted) {
        return (fingerprint & wanted) == wanted;
    }
}
