package io.myriad.store.server.options;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.myriad.flags.InvalidFlagException;

/**
 * When members compare their checksums.
 *
 * @param initial whether to check before serving clients
 * @param interval how often the leader checks the newest revision; null: never
 * @param compactionInterval how often the leader checks for a new compaction to compare; null: never
 */
public record CorruptionChecks(boolean initial, @Nullable Duration interval, @Nullable Duration compactionInterval) {

    /** No checks, which is etcd's default. */
    public static final CorruptionChecks NONE = new CorruptionChecks(false, null, null);

    public static CorruptionChecks of(FeatureGates gates, Duration interval, Duration compaction) {
        if (compaction.isZero()) {
            throw new InvalidFlagException("--compact-hash-check-time must be >0 (set to 0s)");
        }
        return new CorruptionChecks(gates.isOn("InitialCorruptCheck"), interval.isZero() ? null : interval,
                gates.isOn("CompactHashCheck") ? compaction : null);
    }
}
