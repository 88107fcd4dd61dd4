package io.myriad.store.properties;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;

import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requireRange;

/** The quota, compaction, defragmentation and corruption checks of the data. */
@ConfigurationProperties("myriad.store")
public record StorageProperties(
        long quotaBackendBytes,
        int quotaReservePercent,
        String autoCompactionMode,
        String autoCompactionRetention,
        int compactionBatchLimit,
        Duration compactionSleepInterval,
        Duration corruptCheckTime,
        Duration compactHashCheckTime,
        long defragmentationRate,
        long valueCacheBytes,
        String valueStore) {
    /** Omits the values, since the URL of the value store may contain a password. */
    @Override
    public String toString() {
        return "StorageProperties";
    }

    public StorageProperties {
        requireRange("--quota-reserve-percent", quotaReservePercent, 0, 50);
        requireAtLeast("--compaction-batch-limit", compactionBatchLimit, 0);
        requireAtLeast("--defragmentation-rate", defragmentationRate, 0);
        requireAtLeast("--value-cache-bytes", valueCacheBytes, 0);
    }
}
