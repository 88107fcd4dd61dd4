package io.myriad.store.server.member;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.process.HeapShare;
import io.myriad.store.lease.LeaseClock;
import io.myriad.store.lease.LeaseTable;
import io.myriad.store.mvcc.Footprint;
import io.myriad.store.mvcc.StoreView;
import io.myriad.store.mvcc.ValueBudget;
import io.myriad.store.mvcc.WatchAgent;
import io.myriad.store.operation.Authorized;
import io.myriad.store.operation.Caller;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.Reply;
import io.myriad.store.operation.ResponseHeader;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.JRaftLog;
import io.myriad.store.raft.PeerTransport;
import io.myriad.store.raft.Proposal;
import io.myriad.store.raft.ProposalBatcher;
import io.myriad.store.raft.snapshot.LogRetention;
import io.myriad.store.raft.snapshot.SnapshotPolicy;
import io.myriad.store.server.cluster.Bootstrap;
import io.myriad.store.server.cluster.Cluster;
import io.myriad.store.server.cluster.ClusterChanges;
import io.myriad.store.server.cluster.FormatUpgrade;
import io.myriad.store.server.cluster.MembersFile;
import io.myriad.store.server.consensus.IdleLogTruncator;
import io.myriad.store.server.consensus.LeaderRequests;
import io.myriad.store.server.consensus.LeaderResignation;
import io.myriad.store.server.consensus.LeadershipTransfer;
import io.myriad.store.server.consensus.LinearizableReads;
import io.myriad.store.server.consensus.PeerRequests;
import io.myriad.store.server.consensus.ReplicationMonitor;
import io.myriad.store.server.lease.LeaderLeases;
import io.myriad.store.server.lease.LeaseCalls;
import io.myriad.store.server.lease.LeaseCheckpoints;
import io.myriad.store.server.lease.LeaseExpiry;
import io.myriad.store.server.maintenance.AutoCompactor;
import io.myriad.store.server.maintenance.CheckpointRequest;
import io.myriad.store.server.maintenance.CompactionBatches;
import io.myriad.store.server.maintenance.CorruptionCheck;
import io.myriad.store.server.maintenance.Defragmentation;
import io.myriad.store.server.maintenance.DiskSpace;
import io.myriad.store.server.maintenance.SpaceQuota;
import io.myriad.store.server.maintenance.SpaceReclaimer;
import io.myriad.store.server.maintenance.Updates;
import io.myriad.store.server.options.MemberOptions;
import io.myriad.store.server.options.Versions;
import io.myriad.store.state.DatabaseSize;
import io.myriad.store.state.EtcdExport;
import io.myriad.store.state.StateCheckpoint;
import io.myriad.store.state.StoreMachine;
import io.myriad.store.state.ValueVerification;
import io.myriad.store.value.ExternalValues;

/**
 * A running member of the store: the Raft log, the state machine, watchers and the lease clock. The gRPC services are
 * a thin layer on top of it.
 */
public final class StoreMember implements AutoCloseable {

    /** The version of etcd that this store is compatible with. */
    public static final String ETCD_VERSION = Versions.SERVER;

    /** Threads for reads that would block an event loop too long, and the length of their queue. */
    static final int READER_THREADS = 2;
    static final int MAX_WAITING_READS = 10_000;

    /** Name of the page file in the Raft directory. */
    public static final String PAGE_FILE = "state.pages";
    private static final Logger LOG = LoggerFactory.getLogger(StoreMember.class);

    /** Maximum time that a small log entry waits for earlier entries. */
    private static final long BATCH_WINDOW_NANOS = 20_000_000L;

    private final Bootstrap bootstrap;
    private final MemberOptions options;
    private final LongSupplier nanoTime = System::nanoTime;
    private final StoreMachine machine;
    private final StateCheckpoint checkpoint;
    private final Defragmentation defragmentation;
    private final WatchAgent watches;
    private final JRaftLog log;
    private final ProposalBatcher proposals;
    private final CompactionBatches compactions;
    private final LinearizableReads reads;
    private final LeadershipTransfer transfer;
    private final ReplicationMonitor replication;
    private final Cluster cluster;
    private final ClusterChanges changes;
    private final FormatUpgrade upgrade;
    private final SpaceQuota quota;
    private final MemberState state;
    private final LeaseCalls leaseCalls;
    private final ExecutorService readers;
    private final CorruptionCheck corruption;
    private final Ticker ticker;
    private final InternalRequests internal;
    private final DiskSpace disk;
    private final CompletableFuture<String> failed = new CompletableFuture<>();
    private final AtomicLong nextLeaseId;
    private volatile @Nullable String failure;
    private volatile boolean stopping;
    private volatile boolean closed;

    /**
     * Opens the data directory's log, recovers the state and joins the cluster.
     *
     * @param transport transport to the other members; null if there will never be any
     * @param values external value store; null: values are in the page file. Not closed by this member
     * @param forceNanos receives the duration of each fsync of the log
     * @param loadedBytes receives the size of each value that is loaded from the page file
     */
    public StoreMember(Bootstrap bootstrap, MemberOptions options, @Nullable PeerTransport transport,
            @Nullable ExternalValues values, LongConsumer forceNanos, LongConsumer loadedBytes)
            throws IOException {
        this.bootstrap = bootstrap;
        this.options = options;
        this.disk = new DiskSpace(bootstrap.raftDirectory(), bootstrap.usableBytes());
        disk.measure(0);
        LeaseClock leaseClock = new LeaseClock(options.leases().checkpointNanos());
        ResponseHeader header = new ResponseHeader(bootstrap.clusterId(), bootstrap.self().id());
        this.machine = new StoreMachine(header, leaseClock, nanoTime);
        this.watches = new WatchAgent(machine::view, options.progressInterval().toNanos(), nanoTime, new Random());
        this.checkpoint = new StateCheckpoint(bootstrap.raftDirectory().resolve(PAGE_FILE), machine,
                new ValueBudget(options.space().valueCacheBytes(), HeapShare.STORE_STATE.bytes()), values);
        checkpoint.onLoad(loadedBytes);
        checkpoint.useFormat(bootstrap.format()::current);
        MemberSnapshots snapshots = new MemberSnapshots(checkpoint, disk);
        this.machine.keepHistoryAfter(() -> Math.min(watches.dispatchedRevision(), checkpoint.keptRevision()));
        this.nextLeaseId = new AtomicLong(
                System.currentTimeMillis() << 20 & Long.MAX_VALUE ^ bootstrap.self().id() << 48 & Long.MAX_VALUE);
        this.readers = newReaders();
        this.state = new MemberState(machine, snapshots, leaseClock, nanoTime, this::changed, this::cannotWrite);
        LogRetention retention = new LogRetention(bootstrap.usableBytes());
        SnapshotPolicy policy = SnapshotPolicy.of(options.raft().snapshotEntries(), options.raft().keptEntries(),
                options.space().valueCacheBytes(), retention);
        try {
            this.log = new JRaftLog(bootstrap.group(), bootstrap.self().id(),
                    bootstrap.initialVoters(), bootstrap.raftDirectory(),
                    transport, options.raft(), policy, forceNanos, state);
        } catch (IOException | RuntimeException e) {
            checkpoint.close();
            throw e;
        }
        long requestTimeoutNanos = options.raft().timing().requestTimeoutNanos();
        this.proposals = new ProposalBatcher(bootstrap.self().id(), System.currentTimeMillis() << 20, log,
                BATCH_WINDOW_NANOS,
                requestTimeoutNanos, nanoTime);
        // On a nearly full disk, removals wait for checkpoints, since one with too many of them would never fit.
        this.compactions = new CompactionBatches(
                versions -> !disk.isTightFor(checkpoint.bytesToSave()) && state.removeCompacted(versions),
                options.compaction().pace());
        this.defragmentation = new Defragmentation(checkpoint.file(),
                new DeletedData(state, () -> view().compactedRevision(), compactions, log, policy, retention),
                options.space().defragmentationBytesPerSecond());
        LeaderRequests leaderRequests = new LeaderRequests(log, requestTimeoutNanos, nanoTime);
        this.reads = new LinearizableReads(log, leaderRequests);
        this.internal = new InternalRequests(bootstrap, machine, reads, this::propose, this::isClosed);
        this.transfer = new LeadershipTransfer(log, requestTimeoutNanos, nanoTime);
        this.quota = new SpaceQuota(options.space().quotaBytes(),
                memoryLimitBytes(), options.space().reservePercent(), bootstrap.self().id(),
                machine.alarms(), this::propose);
        LeaseCheckpoints leaseCheckpoints = new LeaseCheckpoints(leaseClock, nanoTime, this::propose);
        this.leaseCalls = new LeaseCalls(log, log::askLeader, leaderRequests,
                new LeaderLeases(machine, leaseClock, log, reads, leaseCheckpoints, nanoTime));
        this.cluster = new Cluster(bootstrap, bootstrap.known(), log, retention, transport, machine::membership,
                new MembersFile(bootstrap.raftDirectory()), internal::beginCluster, this::end);
        this.replication = new ReplicationMonitor(log, retention, cluster::others, nanoTime);
        this.changes = new ClusterChanges(options, log, cluster, this::propose, System::currentTimeMillis, nanoTime);
        this.upgrade = new FormatUpgrade(bootstrap.self().id(), bootstrap.format(), () -> cluster.current().list(),
                (id, request, answer) -> log.ask(id, PeerRequests.FORMAT, request, answer),
                () -> log.leadership().known() && !replication.isBehind() && failure() == null
                        && machine.alarms().all().isEmpty());
        this.corruption = new CorruptionCheck(bootstrap.self().id(), options,
                () -> cluster.current().list().stream().map(io.myriad.store.api.Member::getID).toList(),
                (id, request) -> log.ask(id, PeerRequests.CHECKSUM, request.body(), request.timeoutMillis(),
                        request.answer()),
                machine::view,
                readers,
                reads::await, internal::raiseCorruption, machine.footprint().keyValueBytes(), nanoTime);
        this.ticker = newTicker(leaseClock, leaseCheckpoints, leaderRequests);
        start();
    }

    private static ExecutorService newReaders() {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(READER_THREADS, READER_THREADS, 10, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(MAX_WAITING_READS),
                Thread.ofPlatform().name("store-reader-", 0).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private Ticker newTicker(LeaseClock leaseClock, LeaseCheckpoints leaseCheckpoints, LeaderRequests leaderRequests) {
        AutoCompactor compactor = new AutoCompactor(options.compaction().automatic(), internal::compact);
        LeaseExpiry expiry = new LeaseExpiry(leaseClock, log, nanoTime, this::propose);
        IdleLogTruncator idleLog = new IdleLogTruncator(log::fileBytes, log::writtenBytes,
                () -> !log.group().isSoleVoter() && log.fileBytes() <= databaseSize().usedBytes(), this::truncateLog,
                nanoTime);
        BooleanSupplier earlyCheckpoint = requestCheckpoint();
        SpaceReclaimer reclaimer = new SpaceReclaimer(() -> disk.isScarce() || quotaShortage().isPresent(),
                () -> view().compactedRevision(),
                () -> databaseSize().keyValueBytes(), requestCheckpoint(), nanoTime.getAsLong());
        return new Ticker(cluster::doWork, List.of(() -> measureDisk(earlyCheckpoint),
                () -> compactor.doWork(log.leadership().local(), nanoTime.getAsLong(), view()),
                proposals::expire, leaderRequests::doWork,
                () -> quota.doWork(databaseSize().usedBytes(), memoryBytes()),
                expiry::doWork, leaseCheckpoints::doWork,
                () -> corruption.doWork(log.leadership().local()), replication::doWork, idleLog::doWork,
                () -> reclaimer.doWork(nanoTime.getAsLong())));
    }

    private void measureDisk(BooleanSupplier earlyCheckpoint) {
        disk.measure(checkpoint.bytesToAdd());
        if (disk.isTightFor(checkpoint.bytesToSave())) {
            var _ = earlyCheckpoint.getAsBoolean();
        }
    }

    private BooleanSupplier requestCheckpoint() {
        CheckpointRequest request = new CheckpointRequest(this::propose, log::release);
        return () -> canSave() && request.advance();
    }

    private void truncateLog() {
        if (canSave()) {
            log.release();
        }
    }

    /** An attempt to write a checkpoint without room would only lengthen the log. */
    private boolean canSave() {
        return disk.hasRoomToSave(checkpoint.bytesToSave());
    }

    private void start() {
        cluster.onApplied();
        log.onPeerRequest(this::answerMember);
        state.open(proposals);
        if (failure != null) {
            failed.complete(failure);
        }
        proposals.onFailure(e -> end("cannot propose writes: " + e));
        proposals.start(() -> log.isWritingSnapshot() && quota.isMemoryTight(memoryBytes()));
        watches.start();
        ticker.start();
        compactions.start();
        defragmentation.start();
        checkpoint.verification().start(this::end);
    }

    /** See {@link ValueVerification#progress}. */
    public OptionalLong verifiedBytes() {
        return checkpoint.verification().progress();
    }

    public Bootstrap bootstrap() {
        return bootstrap;
    }

    public MemberOptions options() {
        return options;
    }

    public Cluster cluster() {
        return cluster;
    }

    public ClusterChanges changes() {
        return changes;
    }

    public FormatUpgrade upgrade() {
        return upgrade;
    }

    public StoreMachine machine() {
        return machine;
    }

    public JRaftLog log() {
        return log;
    }

    public ReplicationMonitor replication() {
        return replication;
    }

    public WatchAgent watches() {
        return watches;
    }

    StateCheckpoint checkpoint() {
        return checkpoint;
    }

    public CompactionBatches compactions() {
        return compactions;
    }

    public Defragmentation defragmentation() {
        return defragmentation;
    }

    /** Executor for reads that would block an event loop too long. */
    public Executor readers() {
        return readers;
    }

    public LeaseTable leases() {
        return machine.leases();
    }

    public StoreView view() {
        return machine.view();
    }

    public int pendingProposals() {
        return proposals.pendingOperations();
    }

    /** Size of all versions, as of the last published change. */
    public Footprint footprint() {
        return machine.footprint();
    }

    /** Approximate size of the state in memory. */
    public long memoryBytes() {
        return footprint().memoryBytes(machine.savedBytes());
    }

    /** The limit of {@link #memoryBytes}, at which writes that add data are rejected. */
    static long memoryLimitBytes() {
        return HeapShare.STORE_STATE.bytes() + HeapShare.STORE_UNSAVED.bytes();
    }

    /** Total time that writes were delayed by a checkpoint because memory was nearly full. */
    public long heldNanos() {
        return proposals.heldNanos();
    }

    public ProposalBatcher.Commits commits() {
        return proposals.commits();
    }

    /** Why this member cannot write; null if it can. */
    public @Nullable String failure() {
        return failure != null ? failure : disk.low() ? "no disk space left in " + bootstrap.raftDirectory() : null;
    }

    /** Completes with the reason when this member has failed and must be restarted. */
    public CompletableFuture<String> failed() {
        return failed;
    }

    /** The latest term known from entries and elections. */
    public long term() {
        return log.term();
    }

    /** Number of failed proposals. */
    public long failedProposals() {
        return proposals.failedOperations();
    }

    /** Size of the state on disk. */
    public DatabaseSize databaseSize() {
        return checkpoint.size();
    }

    /**
     * Publishes this member's name and client URLs to the cluster if they have changed. To be called when there is a
     * leader.
     *
     * @param done called when this member has applied all previously acknowledged writes. It is then safe to restart
     *         the next member, or to promote this one if it is a learner
     */
    public void publish(Runnable done) {
        internal.publish(done);
    }

    /**
     * Whether this member is a voter in the Raft configuration. A newly added member becomes one when it has caught up.
     */
    public boolean isVoter() { return log.group().isVoter(bootstrap.self().id()); }

    /**
     * Compares this member's data with that of the others before it serves clients, if enabled; throws if they differ.
     */
    public void checkAtStart() throws IOException {
        corruption.atStart();
    }

    /** Captures the state to be written as an etcd database. Any thread; briefly blocks applying. */
    public EtcdExport export() {
        return state.export(cluster.current());
    }

    /** Returns the free space monitor of this member's data directory. */
    public DiskSpace disk() {
        return disk;
    }

    /** Stops this member with a reason, for example because it was removed from the cluster. */
    private void end(String reason) {
        failure = reason;
        failed.complete(reason);
    }

    /** A response's header field for the current revision. */
    public byte[] header() {
        return machine.header().field(view().revision(), term());
    }

    /** Proposes an operation on behalf of a client; {@code decoded} is the payload if it is a key operation. */
    public void propose(Caller caller, Command command, byte[] payload, @Nullable Operation decoded,
            Consumer<Reply> completion) {
        propose(command, payload, decoded, caller, null, () -> false, completion);
    }

    /** Proposes an operation of the member itself. */
    public void propose(Command command, byte[] payload, Consumer<Reply> completion) {
        propose(command, payload, null, null, null, () -> false, completion);
    }

    /**
     * Proposes an operation.
     *
     * @param caller the user whose permissions apply; null: the member itself
     * @param origin runs the completion; null: any thread
     * @param abandoned whether the client has disconnected; the operation is then dropped unless it was already sent
     */
    public void propose(Command command, byte[] payload, @Nullable Operation decoded, @Nullable Caller caller,
            @Nullable Executor origin, BooleanSupplier abandoned, Consumer<Reply> completion) {
        long usedBytes = databaseSize().usedBytes();
        long memoryBytes = memoryBytes();
        if (payload.length > options.requests().bytes()) {
            completion.accept(StoreError.REQUEST_TOO_LARGE);
        } else if (failure != null) {
            completion.accept(StoreError.NO_SPACE);
        } else if (disk.full() || disk.low() && SpaceQuota.adds(command, decoded)
                && !(disk.takesUpdates() && decoded != null && Updates.isUpdate(decoded, view()))) {
            completion.accept(StoreError.DISK_FULL);
        } else if (decoded != null
                && quota.isInReserve(usedBytes + payload.length, memoryBytes + payload.length)
                && !Updates.isUpdate(decoded, view())) {
            completion.accept(StoreError.NO_SPACE);
        } else if (!quota.admits(command, decoded, payload.length, usedBytes, memoryBytes)) {
            quota.refuse(memoryBytes, completion);
        } else if (caller != null && machine.auth().enabled()) {
            if (caller.name().isEmpty()) {
                completion.accept(StoreError.USER_EMPTY);
                return;
            }
            proposals.propose(new Proposal(Command.AUTHORIZED,
                    new Authorized(caller, command, payload).toBytes(), decoded, origin, isUrgent(command), abandoned,
                    completion));
        } else {
            proposals.propose(new Proposal(command, payload, decoded, origin, isUrgent(command), abandoned,
                    completion));
        }
    }

    /**
     * Whether an operation is accepted even when the proposal queue is full. Lease revocations can be, because they
     * reduce the load.
     */
    private boolean isUrgent(Command command) {
        return options.leases().endFirst() && (command == Command.LEASE_REVOKE || command == Command.LEASE_EXPIRE);
    }

    /** Calls back when a local read is linearizable, or with an error. */
    public void awaitRead(Consumer<@Nullable StoreError> callback) {
        reads.await(callback);
    }

    /** Transfers leadership; calls back when the member leads, or with an error. */
    public void transferLeadership(long memberId, Consumer<@Nullable StoreError> callback) {
        transfer.begin(memberId, callback);
    }

    /** Prepares to stop: hands leadership over if this member has it, and no longer offers to take it. Blocks. */
    public void resign() throws InterruptedException {
        stopping = true;
        new LeaderResignation(log, cluster::isConnected, options.raft().timing()).resign();
    }

    /** Describes how the quota or the memory limit restricts writes; empty if neither does. */
    public Optional<String> quotaShortage() {
        return quota.shortage(databaseSize().usedBytes(), memoryBytes());
    }

    /** Names the members whose data differs, while the CORRUPT alarm is active. */
    public Optional<String> inconsistency() {
        return CorruptionCheck.describe(machine.alarms().all(), cluster.current());
    }

    /** Handles lease requests of clients. */
    public LeaseCalls leaseCalls() {
        return leaseCalls;
    }

    /** An ID for a lease whose client did not choose one. */
    public long newLeaseId() {
        long id = nextLeaseId.incrementAndGet() & Long.MAX_VALUE;
        return id == 0 ? newLeaseId() : id;
    }

    /** Handles a request of another member; an empty response means failure. */
    private void answerMember(byte request, byte[] body, Consumer<byte[]> answer) {
        switch (request) {
            case PeerRequests.MEMBERS -> answer.accept(cluster.answerMembers());
            case PeerRequests.REMOVED -> answer.accept(cluster.answerWhetherRemoved(body));
            case PeerRequests.APPLIED ->
                answer.accept(
                        stopping ? new byte[0] : ByteBuffer.allocate(Long.BYTES).putLong(log.appliedIndex()).array());
            case PeerRequests.CHANGE -> changes.respond(body, answer);
            case PeerRequests.CHECKSUM -> corruption.answer(body, answer);
            case PeerRequests.FORMAT -> upgrade.answer(body, answer);
            default -> leaseCalls.respond(request, body, answer);
        }
    }

    /** Called when a new state has been published. */
    private void changed() {
        watches.wake();
        if (state.isOpen()) {
            cluster.onApplied();
        }
    }

    private void cannotWrite(String reason) {
        failure = reason;
        if (closed) {
            return;
        }
        LOG.error("Member can no longer write: {}", reason);
        if (!state.isOpen()) {
            return; // still starting: the startup fails and reports the reason
        }
        proposals.failAll(StoreError.NO_SPACE);
        failed.complete(reason);
    }

    @Override
    public void close() {
        closed = true;
        ticker.close();
        proposals.close();
        machine.endWaiting();
        log.close();
        compactions.close();
        watches.close();
        readers.shutdownNow();
        defragmentation.close();
        try {
            checkpoint.close();
        } catch (IOException e) {
            LOG.warn("Failed to close page file: {}", e.toString());
        }
    }

    /** Whether {@link #close} was called. */
    public boolean isClosed() { return closed; }
}
