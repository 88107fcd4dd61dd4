package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

import io.myriad.api.StatusException;
import io.myriad.api.wait.Backoff;
import io.myriad.store.api.DeleteRangeRequest;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.LeaseGrantRequest;
import io.myriad.store.api.LeaseGrpc;
import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.PutRequest;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.RequestOp;
import io.myriad.store.api.StatusRequest;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.upgrade.UpgradeGrpc;

/**
 * A client of the etcd v3 API, for store-service or etcd.
 *
 * <p>Reads are retried on another member until they time out, and so are writes, see
 * {@link ConditionalWrites}. Waiting for a connection does not count as an attempt, so writes also survive a short
 * outage of the store.
 */
public final class EtcdStore implements KeyValueStore {
    private static final Backoff RETRY_BACKOFF = new Backoff(10, 250);
    private static final long CLOSE_MILLIS = 1_000;
    /** The timeout after which a single-key read or a lease grant is retried on another member. */
    private static final long SMALL_CALL_MILLIS = 3_000;
    /** The timeout for reading the database size during a metrics scrape. */
    private static final long SIZE_MILLIS = 1_000;
    private static final long RECONNECT_MILLIS = 250;
    private static final long OVERDUE_MILLIS = 250;
    /** While some members are connected, missing ones are re-resolved only on every n-th reconnect check. */
    private static final int RECONNECTS_PER_SEARCH = 8;

    private final MemberAddresses addresses;
    private final ManagedChannel channel;
    private final KVGrpc.KVBlockingStub keyValues;
    private final MaintenanceGrpc.MaintenanceBlockingStub maintenance;
    private final ConditionalWrites writes;
    private final WatchGrpc.WatchStub watches;
    private final LeasePool leases;
    private final SpacePressure pressure = new SpacePressure();
    private final RevisionQuery revisionQuery;
    private final ScheduledExecutorService timer;
    private final long timeoutMillis;
    /** Accessed only by the timer thread. */
    private int reconnects;

    /**
     * Creates a client that connects on first use.
     *
     * @throws IOException if a certificate or key cannot be read
     */
    public EtcdStore(EtcdConnection connection) throws IOException {
        this(connection, InetAddress::getAllByName, MemberBalancer.POLICY);
    }

    EtcdStore(EtcdConnection connection, MemberAddresses.Lookup lookup, String balancing) throws IOException {
        this.addresses = connection.addresses(lookup);
        this.channel = connection.open(addresses, balancing);
        this.timeoutMillis = connection.requestTimeoutMillis();
        this.keyValues = KVGrpc.newBlockingStub(channel).withWaitForReady();
        this.maintenance = MaintenanceGrpc.newBlockingStub(channel).withWaitForReady();
        this.writes = new ConditionalWrites(new TxnSender(channel, System::nanoTime),
                new StoreLeader(MaintenanceGrpc.newStub(channel).withWaitForReady()), new ReadBack(this),
                () -> channel.getState(false) == ConnectivityState.READY, timeoutMillis);
        this.watches = WatchGrpc.newStub(channel).withWaitForReady();
        LeaseGrpc.LeaseBlockingStub leaseStub = LeaseGrpc.newBlockingStub(channel).withWaitForReady();
        // Lease grants are safe to retry, because an unused lease simply expires.
        this.leases = new LeasePool(System::nanoTime, ttlSeconds -> call("leaseGrant", SMALL_CALL_MILLIS,
                millis -> leaseStub.withDeadlineAfter(millis, TimeUnit.MILLISECONDS)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build()))
                .getID());
        this.revisionQuery = new RevisionQuery(KVGrpc.newStub(channel).withWaitForReady(),
                Math.min(timeoutMillis, SMALL_CALL_MILLIS));
        this.timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("store-timer").factory());
        timer.scheduleWithFixedDelay(this::reconnect, RECONNECT_MILLIS, RECONNECT_MILLIS, TimeUnit.MILLISECONDS);
        timer.scheduleWithFixedDelay(writes::cancelOverdue, OVERDUE_MILLIS, OVERDUE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /**
     * Re-resolves and reconnects to disconnected members: immediately if none is connected, otherwise every two
     * seconds. gRPC's own backoff grows to two minutes, which would prolong short outages and lose a cluster whose
     * members change their addresses one after another.
     */
    private void reconnect() {
        ConnectivityState state = channel.getState(false);
        boolean search = ++reconnects % RECONNECTS_PER_SEARCH == 0 && state == ConnectivityState.READY
                && addresses.isMemberMissing();
        if (state == ConnectivityState.TRANSIENT_FAILURE || search) {
            channel.resetConnectBackoff();
        }
    }

    @Override
    public @Nullable KeyValue get(String key) {
        RangeResponse response = call("get", SMALL_CALL_MILLIS,
                millis -> reading(millis).range(RangeRequest.newBuilder().setKey(bytes(key)).build()));
        return response.getKvsCount() == 0 ? null : keyValue(response.getKvs(0));
    }

    @Override
    public Page range(String start, String end, long revision, int limit) throws CompactedException {
        RangeRequest.Builder request = RangeRequest.newBuilder().setKey(bytes(start)).setRangeEnd(bytes(end))
                .setRevision(revision);
        int requested = limit;
        while (true) {
            try {
                RangeRequest part = request.setLimit(requested).build();
                return page(retrying(timeoutMillis, millis -> reading(millis).range(part)), revision);
            } catch (StatusRuntimeException e) {
                if (EtcdErrors.isCompacted(e)) {
                    throw new CompactedException();
                }
                if (!EtcdErrors.isTooLargeAnswer(e) || requested == 1) {
                    throw EtcdErrors.translate("range", e, timeoutMillis);
                }
                requested = Math.max(1, requested / 8);
            }
        }
    }

    /**
     * Returns the header holds the store's current revision, which is the revision read only if the request specified
     * none.
     */
    private static Page page(RangeResponse response, long requested) {
        List<KeyValue> items = new ArrayList<>(response.getKvsCount());
        for (io.myriad.store.api.mvcc.KeyValue item : response.getKvsList()) {
            items.add(keyValue(item));
        }
        long revision = requested == 0 ? response.getHeader().getRevision() : requested;
        return new Page(items, revision, response.getMore(), response.getCount());
    }

    private static KeyValue keyValue(io.myriad.store.api.mvcc.KeyValue item) {
        return new KeyValue(item.getKey().toStringUtf8(), item.getValue().toByteArray(), item.getModRevision());
    }

    @Override
    public long create(String key, byte[] value, long ttlSeconds) {
        return put(key, 0, value, ttlSeconds);
    }

    @Override
    public long replace(String key, long expectedRevision, byte[] value, long ttlSeconds) {
        return put(key, expectedRevision, value, ttlSeconds);
    }

    private long put(String key, long expectedRevision, byte[] value, long ttlSeconds) {
        try {
            long revision = sendPut(key, expectedRevision, value, ttlSeconds);
            if (expectedRevision == 0) {
                pressure.created();
            }
            return revision;
        } catch (StatusException e) {
            if (e.status().code() == StorageStatus.INSUFFICIENT_STORAGE) {
                pressure.rejected(expectedRevision == 0);
            }
            throw e;
        }
    }

    private long sendPut(String key, long expectedRevision, byte[] value, long ttlSeconds) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(bytes(key))
                .setValue(UnsafeByteOperations.unsafeWrap(value));
        if (ttlSeconds == 0) {
            return write("put", key, expectedRevision, RequestOp.newBuilder().setRequestPut(put).build());
        }
        RequestOp leased = RequestOp.newBuilder().setRequestPut(put.setLease(leases.lease(ttlSeconds))).build();
        try {
            return writes.write(key, expectedRevision, leased);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Code.NOT_FOUND) {
                throw EtcdErrors.translateWrite("put", e, timeoutMillis);
            }
            // The lease was not found, so nothing was written. Retry with a new lease.
            leases.forget(ttlSeconds);
            put.setLease(leases.lease(ttlSeconds));
            return write("put", key, expectedRevision, RequestOp.newBuilder().setRequestPut(put).build());
        }
    }

    @Override
    public long remove(String key, long expectedRevision) {
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
        long revision = write("delete", key, expectedRevision,
                RequestOp.newBuilder().setRequestDeleteRange(delete).build());
        pressure.deleted();
        return revision;
    }

    private long write(String operation, String key, long expectedRevision, RequestOp then) {
        try {
            return writes.write(key, expectedRevision, then);
        } catch (StatusRuntimeException e) {
            throw EtcdErrors.translateWrite(operation, e, timeoutMillis);
        }
    }

    @Override
    public Revisions revisions() {
        return call("revision", SMALL_CALL_MILLIS, millis -> revisionQuery.fetch());
    }

    @Override
    public Watch watch(String start, String end, long fromRevision, Executor executor, Listener listener) {
        EtcdWatch watch = new EtcdWatch(watches, revisionQuery, start, end, fromRevision, executor, listener, timer,
                System::nanoTime);
        watch.open();
        return watch;
    }

    /** Returns the size of one member's database file, or NaN if no member responds in time. */
    public double databaseBytes() {
        try {
            return maintenance.withDeadlineAfter(SIZE_MILLIS, TimeUnit.MILLISECONDS)
                    .status(StatusRequest.getDefaultInstance()).getDbSize();
        } catch (StatusRuntimeException e) {
            return Double.NaN;
        }
    }

    /** Returns a client of the store's service for upgrades, which etcd lacks. It is good for one call. */
    public UpgradeGrpc.UpgradeBlockingStub upgrade() {
        return UpgradeGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    /** Returns a compactor that coordinates with the other API servers through this store. */
    public Compactor compactor(Duration interval, InstantSource clock) {
        return new Compactor(keyValues, timeoutMillis, interval, clock, pressure);
    }

    private KVGrpc.KVBlockingStub reading(long millis) {
        return keyValues.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    private <T> T call(String operation, long attemptMillis, LongFunction<T> attempt) {
        try {
            return retrying(attemptMillis, attempt);
        } catch (StatusRuntimeException e) {
            throw EtcdErrors.translate(operation, e, timeoutMillis);
        }
    }

    /**
     * Retries a call until it succeeds, fails permanently, or times out.
     *
     * @param attemptMillis the timeout per attempt, after which another member is tried
     * @param attempt an idempotent call, which receives its timeout in milliseconds
     */
    private <T> T retrying(long attemptMillis, LongFunction<T> attempt) {
        long startNanos = System.nanoTime();
        long waitMillis = RETRY_BACKOFF.initialMillis();
        while (true) {
            long leftMillis = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            try {
                return attempt.apply(Math.clamp(leftMillis, 1, attemptMillis));
            } catch (StatusRuntimeException e) {
                boolean silent = e.getStatus().getCode() == Code.DEADLINE_EXCEEDED && attemptMillis < leftMillis;
                if (!EtcdErrors.isRetryable(e) && !silent || leftMillis <= waitMillis || channel.isShutdown()) {
                    throw e;
                }
                pause(waitMillis, e);
                waitMillis = RETRY_BACKOFF.nextMillis(waitMillis);
            }
        }
    }

    private static void pause(long millis, StatusRuntimeException failure) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    private static ByteString bytes(String key) {
        return ByteString.copyFromUtf8(key);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        channel.shutdownNow();
        try {
            channel.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether a member has accepted a connection, even if it is too slow to answer or has no leader. */
    public boolean wasReached() {
        return addresses.wasConnected() || channel.getState(false) == ConnectivityState.READY;
    }
}
