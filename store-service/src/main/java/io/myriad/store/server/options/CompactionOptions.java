package io.myriad.store.server.options;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.myriad.flags.FlagValues;
import io.myriad.flags.InvalidFlagException;

/**
 * Compaction options.
 *
 * @param automatic the auto-compaction policy; null if it is disabled
 * @param pace the rate at which compacted versions are removed
 */
public record CompactionOptions(@Nullable AutoCompaction automatic, CompactionPace pace) {
    private static final String MODE = "--auto-compaction-mode";
    private static final String RETENTION = "--auto-compaction-retention";

    /** Interprets the values of the flags, in which a batch limit or sleep interval of 0 means the default. */
    public static CompactionOptions of(String mode, String retention, int batchLimit, Duration sleepInterval) {
        CompactionPace standard = CompactionPace.STANDARD;
        return new CompactionOptions(automatic(mode, retention),
                new CompactionPace(batchLimit == 0 ? standard.batchVersions() : batchLimit,
                        sleepInterval.isZero() ? standard.restNanos() : sleepInterval.toNanos()));
    }

    private static @Nullable AutoCompaction automatic(String mode, String retention) {
        if (!mode.equals("periodic") && !mode.equals("revision")) {
            throw InvalidFlagException.expecting(MODE, mode, "periodic or revision");
        }
        boolean isNumber = retention.chars().allMatch(Character::isDigit);
        if (isNumber && (retention.isEmpty() || FlagValues.parseLong(RETENTION, retention) == 0)) {
            return null;
        }
        if (mode.equals("revision")) {
            long revisions = FlagValues.parseLong(RETENTION, retention);
            FlagValues.requireAtLeast(RETENTION, revisions, 1);
            return new AutoCompaction.Revisions(revisions);
        }
        return new AutoCompaction.Periodic(
                isNumber
                        ? Duration.ofHours(Long.parseLong(retention))
                        : FlagValues.parseDuration(RETENTION, retention));
    }
}
