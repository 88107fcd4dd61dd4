package io.myriad.store.server.options;

/**
 * Storage options.
 *
 * @param quotaBytes the storage quota, including history; negative for no limit
 * @param reservePercent the part of the quota and of the memory limit that only updates may use
 * @param valueCacheBytes maximum memory for values that are also in the page file
 * @param defragmentationBytesPerSecond the rate of background defragmentation; 0 to defragment only on request
 */
public record SpaceOptions(long quotaBytes, int reservePercent, long valueCacheBytes,
        long defragmentationBytesPerSecond) {
    private static final long STANDARD_QUOTA_BYTES = 100L << 30;

    /** Interprets the values of the flags, in which 0 means the default quota and an unlimited cache. */
    public static SpaceOptions of(long quota, int reservePercent, long cache, long defragmentationRate) {
        return new SpaceOptions(quota == 0 ? STANDARD_QUOTA_BYTES : quota, reservePercent,
                cache == 0 ? Long.MAX_VALUE : cache,
                defragmentationRate);
    }
}
