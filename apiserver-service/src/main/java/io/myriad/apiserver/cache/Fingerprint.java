package io.myriad.apiserver.cache;

/**
 * A Bloom filter of 64 bits for the values that watches select an event by: namespace, name and node. With it, a watch that
 * starts in the past skips the events of other objects without touching them. About one in 400 matches by chance.
 */
final class Fingerprint {
    /** Of no value at all: everything contains it. */
    static final long NONE = 0;

    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private Fingerprint() {}

    /** Of one value. Those of several values are combined with {@code |}. */
    static long of(String value) {
        long hash = (value.hashCode() + 1L) * GOLDEN_RATIO;
        return 1L << (hash >>> 58) | 1L << (hash >>> 52) | 1L << (hash >>> 46) | 1L << (hash >>> 40);
    }

    /** False only if one of the wanted values is missing. */
    static boolean mayContain(long fingerprint, long wanted) {
        return (fingerprint & wanted) == wanted;
    }
}
