package io.myriad.store.raft.snapshot;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import com.alipay.sofa.jraft.util.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a snapshot, which alone gets this member's pre-votes until the log after the snapshot has arrived.
 * Thread-safe.
 *
 * <p>A leader of version 0.5.0 reads the whole log that follows a snapshot at once, and sends no heartbeats meanwhile.
 * No other member has kept that log, so a different leader would send another snapshot, and be replaced in the same
 * way, without end.
 */
public final class PreferredCandidate {

    /** Also the longest time by which an election is delayed if the preferred member fails. */
    static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** Any member is assumed to have kept this many of the latest entries. */
    static final int CAUGHT_UP_ENTRIES = 100;

    private record Preference(Endpoint member, long sinceNanos) {}

    private final LongSupplier nanoTime;
    private volatile @Nullable Preference preference;

    public PreferredCandidate(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void prefer(Endpoint member) {
        preference = new Preference(member, nanoTime.getAsLong());
    }

    /**
     * Whether a candidate's pre-vote must be refused in favour of another member.
     *
     * @param entriesAhead by how many entries the candidate's log is longer than this member's
     */
    public boolean excludes(Endpoint candidate, long entriesAhead) {
        Preference current = preference;
        return current != null && !current.member().equals(candidate) && entriesAhead > CAUGHT_UP_ENTRIES
                && nanoTime.getAsLong() - current.sinceNanos() < LIMIT_NANOS;
    }
}
