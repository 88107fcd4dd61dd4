package io.myriad.store.properties;

import org.springframework.boot.context.properties.ConfigurationProperties;

import io.myriad.flags.InvalidFlagException;

import static io.myriad.flags.FlagValues.requireAtLeast;
import static io.myriad.flags.FlagValues.requireRange;

/** The timing of Raft, its snapshots and changes of membership. */
@ConfigurationProperties("myriad.store")
public record ReplicationProperties(
        long snapshotCount,
        long snapshotCatchupEntries,
        int heartbeatInterval,
        int electionTimeout,
        boolean strictReconfigCheck,
        int maxLearners,
        boolean unsafeNoFsync,
        long snapshotTransferRate) {
    private static final int MAX_ELECTION_MILLIS = 50_000;
    private static final long MIN_TRANSFER_RATE = 1 << 20;

    public ReplicationProperties {
        requireRange("--election-timeout", electionTimeout, 10, MAX_ELECTION_MILLIS);
        requireRange("--heartbeat-interval", heartbeatInterval, 1, MAX_ELECTION_MILLIS);
        requireAtLeast("--snapshot-count", snapshotCount, 1);
        requireAtLeast("--snapshot-catchup-entries", snapshotCatchupEntries, 0);
        requireAtLeast("--max-learners", maxLearners, 1);
        if (snapshotTransferRate != 0 && snapshotTransferRate < MIN_TRANSFER_RATE) {
            throw InvalidFlagException.expecting("--snapshot-transfer-rate", Long.toString(snapshotTransferRate),
                    "0 or at least " + MIN_TRANSFER_RATE);
        }
    }
}
