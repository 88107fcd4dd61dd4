package io.myriad.store.server.maintenance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

import io.myriad.store.mvcc.RevisionHash;
import io.myriad.store.mvcc.RevisionStatus;
import io.myriad.store.mvcc.StoreView;
import io.myriad.store.operation.StoreError;
import io.myriad.store.server.options.CorruptionChecks;
import io.myriad.store.server.options.MemberOptions;

/**
 * Compares the checksum of this member's keys with those of other members at the same revision. Replication guarantees
 * that they are equal, so a difference means that data was corrupted on a member. The three checks and their
 * consequences are those of etcd's {@code etcdserver/corrupt.go}.
 *
 * <p>Members that are unreachable, behind or compacted at another revision are skipped: a check can find corruption,
 * but not prove that there is none.
 *
 * <p>Threads: {@link #doWork} is called by the ticker and {@link #answer} by an event loop; checks run on their own
 * thread, one at a time.
 */
public final class CorruptionCheck {

    private static final int ANSWER_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;
    private static final RevisionStatus[] STATUSES = RevisionStatus.values();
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
    private final AtomicBoolean inFlight = new AtomicBoolean();
    private long nextNanos;
    private long nextCompactionNanos;
    private volatile long comparedCompaction;

    /** A request to another member and its callback, which receives null if there was no response. */
    public record Request(byte[] body, Consumer<byte @Nullable []> answer) {}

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
            LongConsumer alarm, LongSupplier nanoTime) {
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
            for (Map.Entry<Long, Checksum> other : ask(own.revision()).entrySet()) {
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
        if (checks.interval() != null && now - nextNanos >= 0) {
            nextNanos = now + checks.interval().toNanos();
            begin(leading, this::compareNewest);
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

    private void compareNewest() throws InterruptedException {
        RevisionHash before = RevisionHash.of(views, 0);
        if (before.status() != RevisionStatus.AVAILABLE) {
            // Compactions kept invalidating the hash; try again at the next interval.
            return;
        }
        Map<Long, Checksum> others = ask(before.revision());
        // After this, the local state includes everything that the others had when they responded.
        if (!awaitRead()) {
            return;
        }
        RevisionHash after = RevisionHash.of(views, 0);
        if (after.status() != RevisionStatus.AVAILABLE) {
            return;
        }
        List<Long> corrupt = new ArrayList<>();
        if (after.revision() == before.revision() && after.compactedRevision() == before.compactedRevision()
                && after.hash() != before.hash()) {
            log.error("Local checksum at revision {} changed from {} to {}", before.revision(), before.hash(),
                    after.hash());
            corrupt.add(self);
        }
        others.forEach((id, theirs) -> {
            if (theirs.status != RevisionStatus.AVAILABLE) {
                return;
            }
            if (theirs.newest > after.revision() || theirs.compacted > after.compactedRevision()
                    || theirs.compacted == before.compactedRevision() && theirs.hash != before.hash()) {
                log.error(
                        "Data inconsistency with member {} at revision {}: its revision {}, compact revision {}, checksum {}; "
                                + "local {}, {}, {}",
                        hex(id), before.revision(), theirs.newest, theirs.compacted, theirs.hash,
                        after.revision(), before.compactedRevision(), before.hash());
                corrupt.add(id);
            }
        });
        if (!corrupt.isEmpty()) {
            // As in etcd, raise the alarm only for the first member: it affects the whole cluster.
            alarm.accept(corrupt.getFirst());
        }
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
        int all = members.get().size();
        Map<Integer, List<Long>> byHash = new HashMap<>();
        byHash.computeIfAbsent(own.hash(), absent -> new ArrayList<>()).add(self);
        int compared = 1;
        for (Map.Entry<Long, Checksum> other : ask(compacted).entrySet()) {
            Checksum theirs = other.getValue();
            if (theirs.status == RevisionStatus.AVAILABLE && theirs.compacted == compacted) {
                byHash.computeIfAbsent(theirs.hash, absent -> new ArrayList<>()).add(other.getKey());
                compared++;
            }
        }
        if (byHash.size() == 1) {
            if (compared == all) {
                comparedCompaction = compacted;
            }
            return;
        }
        byHash.forEach((hash, ids) -> log.error("Checksum mismatch: {} at compact revision {} on members {}", hash,
                compacted, ids.stream().map(CorruptionCheck::hex).toList()));
        comparedCompaction = compacted;
        if (byHash.values().removeIf(ids -> ids.size() >= all / 2 + 1)) {
            byHash.values().forEach(ids -> ids.forEach(alarm::accept));
        } else {
            alarm.accept(0);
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
    private Map<Long, Checksum> ask(long revision) throws InterruptedException {
        byte[] body = ByteBuffer.allocate(Long.BYTES).putLong(revision).array();
        Map<Long, CompletableFuture<byte @Nullable []>> asked = new HashMap<>();
        for (long id : members.get()) {
            if (id != self) {
                CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
                asked.put(id, answer);
                peers.accept(id, new Request(body, answer::complete));
            }
        }
        Map<Long, Checksum> answered = new HashMap<>();
        for (Map.Entry<Long, CompletableFuture<byte @Nullable []>> each : asked.entrySet()) {
            byte[] bytes = null;
            try {
                bytes = each.getValue().get(timeoutNanos, TimeUnit.NANOSECONDS);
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
                RevisionHash found = RevisionHash.of(views, ByteBuffer.wrap(request).getLong());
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
