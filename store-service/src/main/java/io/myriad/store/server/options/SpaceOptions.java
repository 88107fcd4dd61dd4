package io.myriad.store.server.options;

/**
 * How much may be stored.
 *
 * @param quotaBytes what all keys may take, history included; negative: no limit
 * @param valueCacheBytes what values may take in memory that are in the page file too
 * @param defragmentationBytesPerSecond how fast the page file is made shorter; 0: only when somebody asks for it
 */
public record SpaceOptions(long quotaBytes, long valueCacheBytes, long defragmentationBytesPerSecond) {
    private static final long STANDARD_QUOTA_BYTES = 100L << 30;

    /** Interprets the values of the flags, in which 0 means the default quota and an unlimited cache. */
    public static SpaceOptions of(long quota, long cache, long defragmentationRate) {
        return new SpaceOptions(quota == 0 ? STANDARD_QUOTA_BYTES : quota, cache == 0 ? Long.MAX_VALUE : cache,
                defragmentationRate);
    }
}
