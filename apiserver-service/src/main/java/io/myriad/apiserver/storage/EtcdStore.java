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

/**
 * A client of the etcd v3 API, for store-service or etcd.
 *
 * <p>Reads are retried on another member until they time out, and so are writes whose condition makes that safe, see
 * {@link ConditionalWrites}. Waiting for a connection does not count as an attempt, so writes also survive a short
 * outage of the store.
 */
public final class EtcdStore implements KeyValueStore {
    private static final long RETRY_MIN_MILLIS = 10;
    private static final long RETRY_MAX_MILLIS = 250;
    private static final long CLOSE_MILLIS = 1_000;
    /** What reads one key, or makes a lease, is asked of another member when there is no answer for so long. */
    private static final long SMALL_CALL_MILLIS = 3_000;
    /** Whoever reads metrics waits no longer for the size. */
    private static final long SIZE_MILLIS = 1_000;
    private static final long RECONNECT_MILLIS = 250;
    private static final long OVERDUE_MILLIS = 250;
    /** While others answer, a member that is missing is looked for less often. */
    private static final int RECONNECTS_PER_SEARCH = 8;

    private final MemberAddresses addresses;
    private final ManagedChannel channel;
    private final KVGrpc.KVBlockingStub keyValues;
    private final MaintenanceGrpc.MaintenanceBlockingStub maintenance;
    private final ConditionalWrites writes;
    private final WatchGrpc.WatchStub watches;
    private final LeasePool leases;
    private final RevisionQuery revisionQuery;
    private final ScheduledExecutorService timer;
    private final long timeoutMillis;
    /** The timer's. */
    private int reconnects;

    /**
     * Opens the store; it is reached for when it is first used.
     *
     * @throws IOException when a certificate or key cannot be read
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
        this.writes = new ConditionalWrites(KVGrpc.newFutureStub(channel).withWaitForReady(),
                new StoreLeader(MaintenanceGrpc.newStub(channel).withWaitForReady()), timeoutMillis);
        this.watches = WatchGrpc.newStub(channel).withWaitForReady();
        LeaseGrpc.LeaseBlockingStub leaseStub = LeaseGrpc.newBlockingStub(channel).withWaitForReady();
        // A lease that was granted for nobody ends by itself, so it may be asked for twice.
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
     * Has members without a connection looked up and tried again: at once while no member is there, every two seconds while some
     * are. By itself gRPC waits longer from time to time, two minutes in the end: a store that was away for three seconds was out
     * of reach for six, and one whose members get new addresses one after the other was lost.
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
        int asked = limit;
        while (true) {
            try {
                RangeRequest part = request.setLimit(asked).build();
                return page(retrying(timeoutMillis, millis -> reading(millis).range(part)), revision);
            } catch (StatusRuntimeException failure) {
                if (EtcdErrors.isCompacted(failure)) {
                    throw new CompactedException();
                }
                if (!EtcdErrors.isTooLargeAnswer(failure) || asked == 1) {
                    throw EtcdErrors.translate("range", failure, timeoutMillis);
                }
                asked = Math.max(1, asked / 8);
            }
        }
    }

    /** The header has the store's current revision, which is the one that was read only when none was asked for. */
    private static Page page(RangeResponse response, long asked) {
        List<KeyValue> items = new ArrayList<>(response.getKvsCount());
        for (io.myriad.store.api.mvcc.KeyValue item : response.getKvsList()) {
            items.add(keyValue(item));
        }
        long revision = asked == 0 ? response.getHeader().getRevision() : asked;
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
        PutRequest.Builder put = PutRequest.newBuilder().setKey(bytes(key))
                .setValue(UnsafeByteOperations.unsafeWrap(value));
        if (ttlSeconds == 0) {
            return write("put", key, expectedRevision, RequestOp.newBuilder().setRequestPut(put).build());
        }
        RequestOp leased = RequestOp.newBuilder().setRequestPut(put.setLease(leases.lease(ttlSeconds))).build();
        try {
            return writes.write(key, expectedRevision, leased);
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Code.NOT_FOUND) {
                throw EtcdErrors.translate("put", failure, timeoutMillis);
            }
            // The store has lost the lease, and so has written nothing.
            leases.forget(ttlSeconds);
            put.setLease(leases.lease(ttlSeconds));
            return write("put", key, expectedRevision, RequestOp.newBuilder().setRequestPut(put).build());
        }
    }

    @Override
    public long remove(String key, long expectedRevision) {
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
        return write("delete", key, expectedRevision, RequestOp.newBuilder().setRequestDeleteRange(delete).build());
    }

    private long write(String operation, String key, long expectedRevision, RequestOp then) {
        try {
            return writes.write(key, expectedRevision, then);
        } catch (StatusRuntimeException failure) {
            throw EtcdErrors.translate(operation, failure, timeoutMillis);
        }
    }

    @Override
    public Revisions revisions() {
        return call("revision", SMALL_CALL_MILLIS, millis -> revisionQuery.ask());
    }

    @Override
    public Watch watch(String start, String end, long fromRevision, Executor executor, Listener listener) {
        EtcdWatch watch = new EtcdWatch(watches, start, end, fromRevision, executor, listener, timer,
                System::nanoTime);
        watch.open();
        return watch;
    }

    /** The size of a member's database file; not a number if none answers soon. */
    public double databaseBytes() {
        try {
            return maintenance.withDeadlineAfter(SIZE_MILLIS, TimeUnit.MILLISECONDS)
                    .status(StatusRequest.getDefaultInstance()).getDbSize();
        } catch (StatusRuntimeException unavailable) {
            return Double.NaN;
        }
    }

    /** Takes turns with the store's other API servers in compacting its history. */
    public Compactor compactor(Duration interval, InstantSource clock) {
        return new Compactor(keyValues, timeoutMillis, interval, clock);
    }

    private KVGrpc.KVBlockingStub reading(long millis) {
        return keyValues.withDeadlineAfter(millis, TimeUnit.MILLISECONDS);
    }

    private <T> T call(String operation, long attemptMillis, LongFunction<T> attempt) {
        try {
            return retrying(attemptMillis, attempt);
        } catch (StatusRuntimeException failure) {
            throw EtcdErrors.translate(operation, failure, timeoutMillis);
        }
    }

    /**
     * Tries until it succeeds, fails for good, or the time is over.
     *
     * @param attemptMillis after which another member is asked
     * @param attempt what may be done more than once; given its time
     */
    private <T> T retrying(long attemptMillis, LongFunction<T> attempt) {
        long startNanos = System.nanoTime();
        long waitMillis = RETRY_MIN_MILLIS;
        while (true) {
            long leftMillis = timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            try {
                return attempt.apply(Math.clamp(leftMillis, 1, attemptMillis));
            } catch (StatusRuntimeException failure) {
                boolean silent = failure.getStatus().getCode() == Code.DEADLINE_EXCEEDED && attemptMillis < leftMillis;
                if (!EtcdErrors.isRetryable(failure) && !silent || leftMillis <= waitMillis || channel.isShutdown()) {
                    throw failure;
                }
                pause(waitMillis, failure);
                waitMillis = Math.min(2 * waitMillis, RETRY_MAX_MILLIS);
            }
        }
    }

    private static void pause(long millis, StatusRuntimeException failure) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException interrupted) {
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
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
