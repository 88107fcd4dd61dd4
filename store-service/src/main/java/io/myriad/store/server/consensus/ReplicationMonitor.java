package io.myriad.store.server.consensus;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.raft.JRaftLog;
import io.myriad.store.raft.snapshot.LogRetention;
import io.myriad.store.raft.snapshot.SnapshotProgress;

/**
 * Asks the other members how far they have applied the log, and reports who is behind. Followers do so too, since they
 * must keep the log in case they become the leader.
 */
public final class ReplicationMonitor {

    private static final int POLL_TICKS = 4;
    private static final int LOG_TICKS = 20;
    private static final Logger log = LoggerFactory.getLogger(ReplicationMonitor.class);

    private final JRaftLog raftLog;
    private final LogRetention retention;
    private final Supplier<List<Long>> others;
    private final LongSupplier nanoTime;
    private final ReplicationLag lag = new ReplicationLag();
    private final Map<Long, Long> followerLags = new ConcurrentHashMap<>();
    private final Set<Long> responding = ConcurrentHashMap.newKeySet();
    private volatile Consumer<Map<Long, Long>> listener = _ -> {};
    private long ticks;

    /** The supplier gives the IDs of the other members. */
    public ReplicationMonitor(JRaftLog raftLog, LogRetention retention, Supplier<List<Long>> others,
            LongSupplier nanoTime) {
        this.raftLog = raftLog;
        this.retention = retention;
        this.others = others;
        this.nanoTime = nanoTime;
        retention.track(others.get());
    }

    /** Sets the receiver of each follower's lag in entries, by member ID. There are none unless this member leads. */
    public void onFollowerLags(Consumer<Map<Long, Long>> receiver) {
        listener = receiver;
    }

    /** Polls and logs when that is due. To be called four times a second, by one thread. */
    public void doWork() {
        long applied = raftLog.appliedIndex();
        lag.applied(applied, nanoTime.getAsLong());
        if (ticks++ % POLL_TICKS == 0) {
            poll(applied);
        }
        if (ticks % LOG_TICKS == 0 && isBehind()) {
            progress().forEach((subject, text) -> log.info("Catching up, {}: {}", subject, text));
        }
    }

    private void poll(long applied) {
        List<Long> members = others.get();
        retention.track(members);
        followerLags.keySet().retainAll(members);
        responding.retainAll(members);
        listener.accept(raftLog.leadership().local() ? Map.copyOf(followerLags) : Map.of());
        for (long member : members) {
            raftLog.ask(member, PeerRequests.APPLIED, new byte[0], response -> {
                if (response != null && response.length == Long.BYTES) {
                    long index = ByteBuffer.wrap(response).getLong();
                    retention.applied(member, index);
                    lag.reported(index);
                    responding.add(member);
                } else {
                    retention.absent(member);
                    responding.remove(member);
                }
                followerLags.put(member, Math.max(0, applied - retention.appliedIndex(member)));
            });
        }
    }

    /** Whether this member is receiving a snapshot, or applies the log seconds later than others. */
    public boolean isBehind() {
        return raftLog.snapshotProgress() != null || (lag.isBehind() && !raftLog.leadership().local());
    }

    /** Whether another member has answered the last poll. */
    public boolean responds(long member) {
        return responding.contains(member);
    }

    /** Returns a number that changes while this member receives a snapshot or applies the log. */
    public long position() {
        SnapshotProgress snapshot = raftLog.snapshotProgress();
        return raftLog.appliedIndex() + (snapshot == null ? 0 : snapshot.receivedBytes());
    }

    /** Describes what this member lacks, under the key {@code snapshot} or {@code log}. */
    public Map<String, String> progress() {
        SnapshotProgress snapshot = raftLog.snapshotProgress();
        if (snapshot != null) {
            return Map.of("snapshot", snapshot.text());
        }
        long entries = lag.entriesAfter(raftLog.appliedIndex());
        return Map.of("log", entries == 0 ? "incomplete" : String.format(Locale.ROOT, "%,d entries behind", entries));
    }
}
