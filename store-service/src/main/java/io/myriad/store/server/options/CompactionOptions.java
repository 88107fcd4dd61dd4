package io.myriad.store.server.options;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.myriad.flags.Flags;
import io.myriad.flags.InvalidFlagException;

/**
 * What history is kept.
 *
 * @param automatic what is kept when nobody compacts; null: all
 * @param pace how fast what was compacted is removed
 */
public record CompactionOptions(@Nullable AutoCompaction automatic, CompactionPace pace) {
    private static final String MODE = "--auto-compaction-mode";
    private static final String RETENTION = "--auto-compaction-retention";

    static CompactionOptions of(Flags flags) {
        return new CompactionOptions(automatic(flags), pace(flags));
    }

    private static @Nullable AutoCompaction automatic(Flags flags) {
        String mode = flags.text(MODE);
        String retention = flags.text(RETENTION);
        if (!mode.equals("periodic") && !mode.equals("revision")) {
            throw InvalidFlagException.expecting(MODE, mode, "periodic or revision");
        }
        boolean isNumber = retention.chars().allMatch(Character::isDigit);
        if (isNumber && (retention.isEmpty() || Long.parseLong(retention) == 0)) {
            return null;
        }
        if (mode.equals("revision")) {
            return new AutoCompaction.Revisions(flags.number(RETENTION, 1, Long.MAX_VALUE));
        }
        return new AutoCompaction.Periodic(
                isNumber ? Duration.ofHours(Long.parseLong(retention)) : flags.duration(RETENTION));
    }

    /** For both 0 is the default. */
    private static CompactionPace pace(Flags flags) {
        CompactionPace standard = CompactionPace.STANDARD;
        int versions = flags.integer("--compaction-batch-limit", 0, Integer.MAX_VALUE);
        long restNanos = flags.duration("--compaction-sleep-interval").toNanos();
        return new CompactionPace(versions == 0 ? standard.batchVersions() : versions,
                restNanos == 0 ? standard.restNanos() : restNanos);
    }
}
