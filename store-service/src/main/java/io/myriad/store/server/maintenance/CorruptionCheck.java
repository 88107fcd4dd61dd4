package io.myriad.store.server.maintenance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.Member;
import io.myriad.store.mvcc.RevisionHash;
import io.myriad.store.mvcc.RevisionStatus;
import io.myriad.store.mvcc.StoreView;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.options.CorruptionChecks;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.state.Alarms;
import io.myriad.store.state.Membership;

/**
 * Compares the checksum of this member's keys with those of other members at the same revision. Replication guarantees
 * that they are equal, so a difference means that data was corrupted on a member. The three checks and their
 * consequences are those of etcd's {@code etcdserver/corrupt.go}.
 *
 * <p>Members that are unreachable, behind or compacted at another revision are skipped: a check can find corruption,
 * but not prove that there is none. Unlike in etcd, the periodic check blames the minority, which may be the leader,
 * and takes at most a hundredth of the time.
 *
 * <p>Threads: {@link #doWork} is called by the ticker and {@link #answer} by an event loop; checks run on their own
 * thread, one at a time.
 */
public final class CorruptionCheck {

    private static final int ANSWER_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;
    private static final RevisionStatus[] STATUSES = RevisionStatus.values();
    /** Limit for another member's hash in a periodic check. It reads all data, which takes minutes on a slow disk. */
    private static final long HASH_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Logger log = LoggerFactory.getLogger(CorruptionCheck.class);

    private final CorruptionChecks checks;
    private final long self;
    private final long timeoutNanos;
    private final Supplier<List<Long>> members;
    private final BiConsumer<Long, Request> peers;
    private final Supplier<StoreView> views;
    private final Executor readers;
    private final Consumer<Consumer<@Nullable StoreError>> reads;
    private final LongConsumer alarm;
    private final LongSupplier nanoTime;
    private final HashPace pace;
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private long nextNanos;
    private long nextCompactionNanos;
    private volatile long comparedCompaction;

    /** A request to another member and its callback, which receives null if there was no response. */
    public record Request(byte[] body, long timeoutMillis, Consumer<byte @Nullable []> answer) {}

    /**
     * The checksum (HashKV) of a member up to a revision.
     *
     * @param newest the member's current revision
     */
    private record Checksum(RevisionStatus status, long newest, long compacted, int hash) {}

    /**
     * @param members supplies the IDs of all members
     * @param peers sends a request to another member
     * @param reads calls back when a local read is linearizable
     * @param alarm raises the CORRUPT alarm for a member ID; 0 if the corrupt member is unknown
     */
    public CorruptionCheck(long self, MemberOptions options, Supplier<List<Long>> members,
            BiConsumer<Long, Request> peers,
            Supplier<StoreView> views, Executor readers, Consumer<Consumer<@Nullable StoreError>> reads,
            LongConsumer alarm, long storedBytes, LongSupplier nanoTime) {
        this.checks = options.corruptionChecks();
        this.self = self;
        this.timeoutNanos = options.raft().timing().requestTimeoutNanos();
        this.members = members;
        this.peers = peers;
        this.views = views;
        this.readers = readers;
        this.reads = reads;
        this.alarm = alarm;
        this.nanoTime = nanoTime;
        long now = nanoTime.getAsLong();
        this.pace = new HashPace(now, storedBytes);
        this.nextNanos = now + nanos(checks.interval());
        this.nextCompactionNanos = now + nanos(checks.compactionInterval());
    }

    private static long nanos(@Nullable Duration interval) {
        return interval == null ? 0 : interval.toNanos();
    }

    /**
     * The initial check. Throws an exception with a message for the user if another member has different keys at this
     * member's revision.
     */
    public void atStart() throws IOException {
        if (!checks.initial()) {
            return;
        }
        try {
            RevisionHash own = RevisionHash.of(views, 0);
            if (own.status() != RevisionStatus.AVAILABLE) {
                throw new IOException(hex(self) + " failed to fetch hash");
            }
            boolean differs = false;
            for (Map.Entry<Long, Checksum> other : ask(own.revision(), timeoutNanos).entrySet()) {
                Checksum theirs = other.getValue();
                if (theirs.status != RevisionStatus.AVAILABLE || theirs.compacted != own.compactedRevision()) {
                    log.warn(
                            "Cannot compare with member {} at revision {}: {}, its compact revision {}, local compact revision {}",
                            hex(other.getKey()), own.revision(), theirs.status, theirs.compacted,
                            own.compactedRevision());
                } else if (theirs.hash != own.hash()) {
                    log.warn("Data inconsistency with member {} at revision {}: its checksum {}, local checksum {}",
                            hex(other.getKey()),
                            own.revision(), theirs.hash, own.hash());
                    differs = true;
                }
            }
            if (differs) {
                throw new IOException(hex(self) + " found data inconsistency with peers");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while comparing data with other members");
        }
    }

    /** Starts the checks that are due. Only the leader runs them. */
    public void doWork(boolean leading) {
        long now = nanoTime.getAsLong();
        if (checks.interval() != null && now - nextNanos >= 0 && pace.allowsHash(now)) {
            nextNanos = now + checks.interval().toNanos();
            begin(leading, () -> compareAt(0));
        }
        if (checks.compactionInterval() != null && now - nextCompactionNanos >= 0) {
            nextCompactionNanos = now + checks.compactionInterval().toNanos();
            begin(leading, this::compareCompaction);
        }
    }

    private interface Comparison {
        void run() throws InterruptedException;
    }

    private void begin(boolean leading, Comparison comparison) {
        if (!leading || !inFlight.compareAndSet(false, true)) {
            return;
        }
        Thread.ofPlatform().name("store-corruption-check").daemon().start(() -> {
            try {
                comparison.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                log.error("Corruption check failed", e);
            } finally {
                inFlight.set(false);
            }
        });
    }

    /** Compares the hashes at a revision; 0 is the newest. */
    private void compareAt(long revision) throws InterruptedException {
        if (members.get().size() == 1) {
            return;
        }
        RevisionHash own = timedHash(revision);
        if (own.status() != RevisionStatus.AVAILABLE) {
            // Compactions kept invalidating the hash; try again at the next interval.
            return;
        }
        Map<Long, Checksum> others = ask(own.revision(), HASH_TIMEOUT_NANOS);
        // After this, the local state includes everything that the others had when they responded.
        if (!awaitRead()) {
            return;
        }
        StoreView after = views.get();
        Map<Integer, List<Long>> byHash = group(own, others);
        if (byHash.size() > 1) {
            reportMismatch(byHash, own.revision());
            return;
        }
        others.forEach((id, theirs) -> {
            if (theirs.newest > after.revision() || theirs.compacted > after.compactedRevision()) {
                log.error("Data inconsistency with member {}: its revision {}, compact revision {}; local {}, {}",
                        hex(id), theirs.newest, theirs.compacted, after.revision(), after.compactedRevision());
                alarm.accept(id);
            }
        });
        // A member that has lost writes stays behind for good, so it is compared at its own revision.
        OptionalLong behind = others.values().stream().filter(theirs -> theirs.status == RevisionStatus.FUTURE)
                .mapToLong(Checksum::newest).filter(newest -> newest > own.compactedRevision()).min();
        if (revision == 0 && behind.isPresent()) {
            compareAt(behind.getAsLong());
        }
    }

    private RevisionHash timedHash(long revision) {
        long start = nanoTime.getAsLong();
        RevisionHash hash = RevisionHash.of(views, revision);
        pace.hashed(start, nanoTime.getAsLong());
        return hash;
    }

    /** Groups this member and the comparable others by their hashes. */
    private Map<Integer, List<Long>> group(RevisionHash own, Map<Long, Checksum> others) {
        Map<Integer, List<Long>> byHash = new HashMap<>();
        byHash.computeIfAbsent(own.hash(), absent -> new ArrayList<>()).add(self);
        others.forEach((id, theirs) -> {
            if (theirs.status == RevisionStatus.AVAILABLE && theirs.compacted == own.compactedRevision()) {
                byHash.computeIfAbsent(theirs.hash, absent -> new ArrayList<>()).add(id);
            }
        });
        return byHash;
    }

    /** Raises the alarm for the members that differ from a quorum, or for the whole cluster if no quorum agrees. */
    private void reportMismatch(Map<Integer, List<Long>> byHash, long revision) {
        byHash.forEach((hash, ids) -> log.error("Checksum mismatch: {} at revision {} on members {}", hash, revision,
                ids.stream().map(CorruptionCheck::hex).toList()));
        int quorum = members.get().size() / 2 + 1;
        if (byHash.values().removeIf(ids -> ids.size() >= quorum)) {
            byHash.values().forEach(ids -> ids.forEach(alarm::accept));
        } else {
            alarm.accept(0);
        }
    }

    /** Describes the CORRUPT alarms for an operator; empty if there is none. */
    public static Optional<String> describe(List<Alarms.Alarm> alarms, Membership members) {
        List<String> names = alarms.stream().filter(each -> each.type() == Alarms.Type.CORRUPT).map(each -> {
            Member member = members.get(each.memberId());
            if (each.memberId() == 0) {
                return "several members, which the leader's log names";
            }
            return member == null ? "former member " + hex(each.memberId()) : member.getName();
        }).toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("writes are refused, because the data of " + String.join(", ", names)
                        + " differs from that of the others; save a snapshot of each side, replace the wrong members,"
                        + " and run 'etcdctl alarm disarm'");
    }

    /**
     * Compares the hashes at the last compact revision. A compaction has the same log index on all members, so the
     * versions that it left can be compared until the next one.
     */
    private void compareCompaction() throws InterruptedException {
        long compacted = views.get().compactedRevision();
        if (compacted <= comparedCompaction) {
            return;
        }
        RevisionHash own = RevisionHash.of(views, compacted);
        if (own.status() != RevisionStatus.AVAILABLE || own.compactedRevision() != compacted) {
            return;
        }
        Map<Integer, List<Long>> byHash = group(own, ask(compacted, HASH_TIMEOUT_NANOS));
        if (byHash.size() > 1) {
            comparedCompaction = compacted;
            reportMismatch(byHash, compacted);
        } else if (byHash.values().iterator().next().size() == members.get().size()) {
            comparedCompaction = compacted;
        }
    }

    private boolean awaitRead() throws InterruptedException {
        CompletableFuture<@Nullable StoreError> read = new CompletableFuture<>();
        reads.accept(read::complete);
        try {
            return read.get(timeoutNanos, TimeUnit.NANOSECONDS) == null;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /** Requests the checksums of the other members up to a revision. Members that do not respond are left out. */
    private Map<Long, Checksum> ask(long revision, long limitNanos) throws InterruptedException {
        byte[] body = ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
        Map<Long, CompletableFuture<byte @Nullable []>> asked = new HashMap<>();
        for (long id : members.get()) {
            if (id != self) {
                CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
                asked.put(id, answer);
                peers.accept(id, new Request(body, TimeUnit.NANOSECONDS.toMillis(limitNanos), answer::complete));
            }
        }
        Map<Long, Checksum> answered = new HashMap<>();
        for (Map.Entry<Long, CompletableFuture<byte @Nullable []>> each : asked.entrySet()) {
            byte[] bytes = null;
            try {
                bytes = each.getValue().get(limitNanos, TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException e) {
                // The missing response is logged below.
            }
            if (bytes == null || bytes.length != ANSWER_BYTES) {
                log.warn("No checksum from member {} at revision {}", hex(each.getKey()), revision);
                continue;
            }
            ByteBuffer answer = ByteBuffer.wrap(bytes);
            answered.put(each.getKey(), new Checksum(STATUSES[answer.get()], answer.getLong(), answer.getLong(),
                    answer.getInt()));
        }
        return answered;
    }

    /** Handles a request of another member; the response is empty if too many reads are queued. */
    public void answer(byte[] request, Consumer<byte[]> answer) {
        if (request.length != Long.BYTES) {
            answer.accept(new byte[0]);
            return;
        }
        try {
            readers.execute(() -> {
                RevisionHash found = timedHash(ByteBuffer.wrap(request).getLong());
                answer.accept(ByteBuffer.allocate(ANSWER_BYTES).put((byte) found.status().ordinal())
                        .putLong(views.get().revision()).putLong(found.compactedRevision()).putInt(found.hash())
                        .array());
            });
        } catch (RejectedExecutionException e) {
            answer.accept(new byte[0]);
        }
    }

    private static String hex(long id) {
        return Long.toHexString(id);
    }
}
