package io.myriad.store.raft;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.operation.Command;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.StoreError;

/**
 * Batches proposals into log entries and completes them when their entry is applied.
 *
 * <p><b>Proposing.</b> Any thread proposes; one batcher thread packs waiting proposals into an entry. At most
 * {@value #MAX_ENTRIES_IN_FLIGHT} entries are in flight. The log's cost is per entry, so a small entry waits until
 * those before it are applied, as in Nagle's algorithm: the slower the log, the larger its entries. A single client
 * never waits.
 *
 * <p><b>Applying.</b> The apply thread unpacks entries ({@link Applier}). Proposals of this member are completed after
 * the batch is visible to readers, with one task per executor.
 *
 * <p><b>Lost entries.</b> An entry is valid in one term. If it is missing when everything from that term is applied
 * here, it can never be committed, and is proposed again. Its proposals fail with an unknown outcome instead if the
 * leader did not check the term, or if a snapshot arrived that may contain the entry.
 *
 * <p><b>Retries.</b> Without a leader an entry is rejected and retried. Operations whose clients have given up are
 * dropped before a retry, because such a client may have written something newer through another member.
 */
public final class ProposalBatcher implements AutoCloseable {

    /**
     * Maximum number of queued operations; further ones are rejected with {@link StoreError#TOO_MANY_REQUESTS}, urgent
     * ones only above twice as many.
     */
    public static final int MAX_WAITING_OPERATIONS = 20_000;

    static final int MAX_ENTRIES_IN_FLIGHT = 4;
    static final int MAX_OPERATIONS_PER_ENTRY = 512;
    static final int MAX_ENTRY_BYTES = 1 << 20;
    /** An entry with at least this many operations or bytes is sent without waiting for earlier entries. */
    static final int LARGE_ENTRY_OPERATIONS = MAX_OPERATIONS_PER_ENTRY / 4;
    static final int LARGE_ENTRY_BYTES = MAX_ENTRY_BYTES / 4;
    private static final long REJECTED_RETRY_NANOS = 20_000_000L;
    /** Interval between checks whether paused proposals may continue. */
    private static final long HELD_NANOS = 1_000_000L;

    private static final Logger log = LoggerFactory.getLogger(ProposalBatcher.class);

    private final long memberId;
    private final ReplicatedLog raftLog;
    private final LongSupplier nanoTime;
    private final Executor later;
    private final long windowNanos;
    private final long timeoutNanos;
    private final ProposalQueue waiting = new ProposalQueue(MAX_WAITING_OPERATIONS);
    private final LongAdder failedOperations = new LongAdder();
    private final Semaphore slots = new Semaphore(MAX_ENTRIES_IN_FLIGHT);
    private final Map<Long, Batch> pending = new ConcurrentHashMap<>();
    private final LongAdder heldNanos = new LongAdder();
    private final LongAdder commits = new LongAdder();
    private final LongAdder commitNanos = new LongAdder();
    private final Thread batcher;
    /** Whether proposing is paused. Used by the batcher thread only. */
    private BooleanSupplier held = () -> false;
    private final AtomicBoolean settling = new AtomicBoolean();
    /** The term before which all accepted entries are either applied here or lost. */
    private volatile long settledTerm;
    private volatile boolean parked;
    private volatile boolean gathering; // whether the batcher is delaying a small entry to collect more proposals
    private volatile boolean closed;
    private long nextBatchId;

    /** An entry in flight. */
    private final class Batch {
        final long id;
        final long deadlineNanos;
        volatile List<Proposal> proposals;
        volatile byte[] entry;
        /** The term of the leader that may have accepted the entry; 0 if no leader has. */
        private volatile long takenInTerm;
        private boolean holdsSlot = true;
        private boolean givenUp;
        /** Number of the current attempt. Outcomes of earlier attempts are ignored. */
        private int attempt;
        /** Whether the current attempt may have been applied as part of a snapshot. */
        private boolean maybeInSnapshot;

        Batch(long id, List<Proposal> proposals, long deadlineNanos) {
            this.id = id;
            this.deadlineNanos = deadlineNanos;
            this.proposals = proposals;
            this.entry = EntryFormat.pack(memberId, id, proposals);
        }

        /** Drops operations whose clients have given up; only while the entry is not in the log. */
        void dropAbandoned() {
            List<Proposal> wanted = withoutAbandoned(proposals);
            if (wanted.size() < proposals.size()) {
                proposals = wanted;
                entry = EntryFormat.pack(memberId, id, wanted);
            }
        }

        /**
         * Appends the entry, unless its proposals have already failed: a late write could overtake their clients' next
         * requests.
         */
        synchronized void append() {
            if (givenUp) {
                return;
            }
            int number = attempt;
            maybeInSnapshot = false;
            takenInTerm = raftLog.leadership().term();
            raftLog.append(entry, takenInTerm, outcome -> {
                switch (outcome) {
                    case ACCEPTED -> {}
                    case REJECTED -> {
                        if (endAttempt(number)) {
                            retryLater(this);
                        }
                    }
                    // The entry may still be applied, but must not block further entries.
                    case UNKNOWN -> releaseSlot();
                }
            });
        }

        /** Ends an attempt that will never be applied. Returns false if it has already ended. */
        private synchronized boolean endAttempt(int number) {
            if (number != attempt) {
                return false;
            }
            attempt++;
            takenInTerm = 0;
            return true;
        }

        /** Ends the current attempt if it is certain to be lost, given that all terms before one are applied. */
        synchronized boolean endIfLost(long settled) {
            return isFromBefore(settled) && !maybeInSnapshot && endAttempt(attempt);
        }

        synchronized void snapshotLoaded() {
            maybeInSnapshot = true;
        }

        /** Whether the entry can only have been accepted by the leader of an earlier term. */
        boolean isFromBefore(long term) {
            long taken = takenInTerm;
            return taken != 0 && taken < term;
        }

        synchronized void giveUp() {
            givenUp = true;
        }

        synchronized void releaseSlot() {
            if (holdsSlot) {
                holdsSlot = false;
                slots.release();
                endGathering();
            }
        }
    }

    /**
     * @param memberId the ID of this member
     * @param firstBatchId first batch number of this process; must be greater than any used before
     * @param windowNanos maximum time that a small entry waits for earlier entries
     * @param timeoutNanos timeout of a proposal
     */
    public ProposalBatcher(long memberId, long firstBatchId, ReplicatedLog raftLog, long windowNanos, long timeoutNanos,
            LongSupplier nanoTime) {
        this(memberId, firstBatchId, raftLog, windowNanos, timeoutNanos, nanoTime,
                CompletableFuture.delayedExecutor(REJECTED_RETRY_NANOS, TimeUnit.NANOSECONDS));
    }

    /** @param later runs tasks after a short delay, on any thread; used to retry rejected entries */
    public ProposalBatcher(long memberId, long firstBatchId, ReplicatedLog raftLog, long windowNanos, long timeoutNanos,
            LongSupplier nanoTime, Executor later) {
        this.memberId = memberId;
        this.nextBatchId = firstBatchId;
        this.raftLog = raftLog;
        this.windowNanos = windowNanos;
        this.timeoutNanos = timeoutNanos;
        this.nanoTime = nanoTime;
        this.later = later;
        this.batcher = Thread.ofPlatform().name("store-batcher").daemon().unstarted(this::batch);
    }

    /**
     * Starts the batcher thread.
     *
     * @param held whether proposals must wait for now; checked before each entry
     */
    public void start(BooleanSupplier held) {
        this.held = held;
        batcher.start();
    }

    /**
     * Sets a listener for an exception or error that ends the batcher thread, after which no write is proposed. Must be
     * called before {@link #start}.
     */
    public void onFailure(Consumer<Throwable> listener) {
        batcher.setUncaughtExceptionHandler((thread, failure) -> listener.accept(failure));
    }

    /** The number of this member's entries that were committed, and their total time since they were proposed. */
    public record Commits(long count, double totalSeconds) {}

    public Commits commits() {
        return new Commits(commits.sum(), commitNanos.sum() / 1e9);
    }

    /** Returns the total time for which proposing was paused. */
    public long heldNanos() {
        return heldNanos.sum();
    }

    /** Returns the number of operations that are queued or in flight. */
    public int pendingOperations() {
        int count = waiting.size();
        for (Batch batch : pending.values()) {
            count += batch.proposals.size();
        }
        return count;
    }

    /** Returns the number of failed operations. */
    public long failedOperations() {
        return failedOperations.sum();
    }

    /** Proposes an operation. */
    public void propose(Proposal proposal) {
        if (closed) {
            complete(proposal, StoreError.STOPPED);
            return;
        }
        if (!waiting.offer(proposal)) {
            failedOperations.increment();
            complete(proposal, StoreError.TOO_MANY_REQUESTS);
            return;
        }
        if (parked) {
            LockSupport.unpark(batcher);
        }
        endGathering();
        if (closed) {
            failWaiting(StoreError.STOPPED);
        }
    }

    private void batch() {
        while (!closed) {
            if (waiting.isEmpty()) {
                parkUntilWork();
                continue;
            }
            if (held.getAsBoolean()) {
                long began = nanoTime.getAsLong();
                LockSupport.parkNanos(this, HELD_NANOS);
                heldNanos.add(nanoTime.getAsLong() - began);
                continue;
            }
            gather();
            slots.acquireUninterruptibly();
            sendWaiting();
        }
        failWaiting(StoreError.STOPPED);
    }

    /**
     * Sends one entry if there are proposals and a free slot. Does not block. For tests that do not call
     * {@link #start}.
     */
    public boolean doWork() {
        if (closed || waiting.isEmpty() || !slots.tryAcquire()) {
            return false;
        }
        sendWaiting();
        return true;
    }

    /** Sends the queued proposals as one entry. The caller holds a slot. */
    private void sendWaiting() {
        List<Proposal> proposals = withoutAbandoned(waiting.take(MAX_OPERATIONS_PER_ENTRY, MAX_ENTRY_BYTES));
        if (proposals.isEmpty()) {
            slots.release();
            return;
        }
        long id = nextBatchId++;
        Batch batch = new Batch(id, proposals, nanoTime.getAsLong() + timeoutNanos);
        pending.put(id, batch);
        batch.append();
    }

    private void parkUntilWork() {
        parked = true;
        if (waiting.isEmpty() && !closed) {
            LockSupport.park(this);
        }
        parked = false;
    }

    private void gather() {
        gathering = true;
        long until = nanoTime.getAsLong() + windowNanos;
        for (long left; !isEntryDue() && !closed && (left = until - nanoTime.getAsLong()) > 0;) {
            LockSupport.parkNanos(this, left);
        }
        gathering = false;
    }

    private void endGathering() {
        if (gathering && isEntryDue()) {
            LockSupport.unpark(batcher);
        }
    }

    private boolean isEntryDue() {
        return slots.availablePermits() >= MAX_ENTRIES_IN_FLIGHT || waiting.size() >= LARGE_ENTRY_OPERATIONS
                || waiting.payloadBytes() >= LARGE_ENTRY_BYTES;
    }

    /** Drops operations whose clients have given up. */
    private List<Proposal> withoutAbandoned(List<Proposal> proposals) {
        List<Proposal> wanted = new ArrayList<>(proposals.size());
        for (Proposal proposal : proposals) {
            if (proposal.abandoned().getAsBoolean()) {
                failedOperations.increment();
                complete(proposal, StoreError.TIMEOUT);
            } else {
                wanted.add(proposal);
            }
        }
        return wanted;
    }

    private void retryLater(Batch batch) {
        if (closed || nanoTime.getAsLong() - batch.deadlineNanos >= 0) {
            fail(batch, raftLog.leadership().known() ? StoreError.TIMEOUT : StoreError.NO_LEADER);
            return;
        }
        later.execute(() -> {
            if (!pending.containsKey(batch.id)) {
                return;
            }
            batch.dropAbandoned();
            if (!batch.proposals.isEmpty()) {
                batch.append();
            } else if (pending.remove(batch.id) != null) {
                batch.releaseSlot();
            }
        });
    }

    /** Fails proposals that have timed out. To be called every few hundred milliseconds. */
    public void expire() {
        long now = nanoTime.getAsLong();
        long settled = settledTerm;
        ReplicatedLog.Leadership leader = raftLog.leadership();
        for (Batch batch : pending.values()) {
            if (batch.endIfLost(settled)) {
                retryLater(batch);
            } else if (batch.isFromBefore(settled)) {
                fail(batch, StoreError.TIMEOUT_LEADER_FAILED);
            } else if (now - batch.deadlineNanos >= 0) {
                fail(batch, leader.known() ? StoreError.TIMEOUT : StoreError.TIMEOUT_LEADER_FAILED);
            } else if (leader.known() && batch.isFromBefore(leader.term())) {
                // The former leader may never respond, and the new one can accept entries.
                batch.releaseSlot();
            }
        }
        if (leader.known() && leader.term() > settled && settling.compareAndSet(false, true)) {
            settle(leader.term());
        }
    }

    /**
     * Waits until everything that a new leader has from earlier terms is applied here. Lost entries are then proposed
     * again. Others that are missing fail at the next {@link #expire}, by when a former leader that is alive has had
     * time to reject them.
     */
    private void settle(long term) {
        raftLog.readIndex(error -> {
            if (error == null) {
                settledTerm = term;
                for (Batch batch : pending.values()) {
                    if (batch.endIfLost(term)) {
                        retryLater(batch);
                    }
                }
            }
            settling.set(false);
        });
    }

    /** Fails all proposals immediately, because this member can no longer write. */
    public void failAll(StoreError error) {
        failWaiting(error);
        pending.values().forEach(batch -> fail(batch, error));
    }

    private void fail(Batch batch, StoreError error) {
        if (pending.remove(batch.id) != null) {
            batch.giveUp();
            failedOperations.add(batch.proposals.size());
            batch.releaseSlot();
            batch.proposals.forEach(proposal -> complete(proposal, error));
        }
    }

    private void failWaiting(StoreError error) {
        waiting.takeAll().forEach(proposal -> complete(proposal, error));
    }

    private static void complete(Proposal proposal, Reply reply) {
        Executor origin = proposal.origin();
        if (origin == null) {
            proposal.completion().accept(reply);
        } else {
            origin.execute(() -> proposal.completion().accept(reply));
        }
    }

    @Override
    public void close() {
        closed = true;
        slots.release();
        LockSupport.unpark(batcher);
        failAll(StoreError.STOPPED);
    }

    /** Applies entries and completes the proposals in them. Used by the apply thread only. */
    public final class Applier {
        private final OperationHandler handler;
        private final Map<Executor, List<Runnable>> byOrigin = new IdentityHashMap<>();
        private final List<Runnable> withoutOrigin = new ArrayList<>();

        public Applier(OperationHandler handler) {
            this.handler = handler;
        }

        /** Records that the state was replaced by a snapshot, which may contain entries in flight. */
        public void snapshotLoaded() {
            pending.values().forEach(Batch::snapshotLoaded);
        }

        /** Applies the operations of an entry; returns how many there were. */
        public int apply(long term, ByteBuffer entry) {
            EntryFormat.checkFormat(entry);
            long proposer = entry.getLong();
            long batchId = entry.getLong();
            int count = entry.getInt();
            Batch batch = proposer == memberId ? pending.remove(batchId) : null;
            if (batch != null) {
                commits.increment();
                commitNanos.add(nanoTime.getAsLong() - (batch.deadlineNanos - timeoutNanos));
            }
            for (int i = 0; i < count; i++) {
                if (batch != null) {
                    Command command = Command.of(entry.get());
                    int length = entry.getInt();
                    Proposal proposal = batch.proposals.get(i);
                    entry.position(entry.position() + length);
                    answer(proposal, handler.apply(command, proposal.payload(), proposal.decoded(), term, true));
                } else {
                    EntryFormat.applyNext(term, entry, handler);
                }
            }
            if (batch != null) {
                batch.releaseSlot();
            }
            return count;
        }

        private void answer(Proposal proposal, Reply reply) {
            @Nullable
            Executor origin = proposal.origin();
            List<Runnable> tasks = origin == null
                    ? withoutOrigin
                    : byOrigin.computeIfAbsent(origin, absent -> new ArrayList<>());
            tasks.add(() -> proposal.completion().accept(reply));
        }

        /** Completes the proposals that were applied. Call it when their changes are visible to readers. */
        public void complete() {
            byOrigin.forEach((origin, tasks) -> {
                if (!tasks.isEmpty()) {
                    Runnable[] run = tasks.toArray(new Runnable[0]);
                    tasks.clear();
                    origin.execute(() -> runAll(run));
                }
            });
            if (!withoutOrigin.isEmpty()) {
                Runnable[] run = withoutOrigin.toArray(new Runnable[0]);
                withoutOrigin.clear();
                runAll(run);
            }
        }

        private static void runAll(Runnable[] tasks) {
            for (Runnable task : tasks) {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    log.warn("Proposal callback failed", e);
                }
            }
        }
    }
}
