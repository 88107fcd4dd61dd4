package io.myriad.store.server.options;

import io.myriad.flags.Flags;

/**
 * How much may be stored.
 *
 * @param quotaBytes what all keys may take, history included; negative: no limit
 * @param valueCacheBytes what values may take in memory that are in the page file too
 * @param defragmentationBytesPerSecond how fast the page file is made shorter; 0: only when somebody asks for it
 */
public record SpaceOptions(long quotaBytes, long valueCacheBytes, long defragmentationBytesPerSecond) {
    private static final long STANDARD_QUOTA_BYTES = 100L << 30;

    /** As with etcd, a quota of 0 is the default and a negative one no limit; the default itself is what this store is made for. */
    static SpaceOptions of(Flags flags) {
        long quota = flags.number("--quota-backend-bytes", Long.MIN_VALUE, Long.MAX_VALUE);
        long cache = flags.number("--value-cache-bytes", 0, Long.MAX_VALUE);
        return new SpaceOptions(quota == 0 ? STANDARD_QUOTA_BYTES : quota, cache == 0 ? Long.MAX_VALUE : cache,
                flags.number("--defragmentation-rate", 0, Long.MAX_VALUE));
    }
}
