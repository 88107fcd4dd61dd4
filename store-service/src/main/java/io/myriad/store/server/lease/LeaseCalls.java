package io.myriad.store.server.lease;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.consensus.LeaderRequests;
import io.myriad.store.server.consensus.PeerRequests;

/**
 * Lease renewals and remaining TTLs, which only the leader knows. Other members forward these requests to it. A renewal
 * that an unresponsive leader may have received is repeated with the next leader; renewing twice does no harm.
 */
public final class LeaseCalls {

    private final ReplicatedLog log;
    private final Forwarding leader;
    private final LeaderRequests leaderRequests;
    private final LeaderLeases leases;

    /** Receives the result of a lease request. */
    public interface Callback {
        void done(long seconds);

        void failed(StoreError error);
    }

    /** Sends a request to the leader, which is another member; the response is null if there was none. */
    @FunctionalInterface
    public interface Forwarding {
        void ask(byte kind, byte[] body, Consumer<byte @Nullable []> callback);
    }

    /** @param leases used while this member is the leader */
    public LeaseCalls(ReplicatedLog log, Forwarding leader, LeaderRequests leaderRequests, LeaderLeases leases) {
        this.log = log;
        this.leader = leader;
        this.leaderRequests = leaderRequests;
        this.leases = leases;
    }

    /** Renews a lease and returns its TTL in seconds, 0 if it does not exist; or an error. */
    public void renew(long id, Callback callback) {
        ask(PeerRequests.RENEW, id, callback);
    }

    /** Returns the remaining seconds of a lease, -1 if it does not exist; or an error. */
    public void remaining(long id, Callback callback) {
        ask(PeerRequests.TIME_TO_LIVE, id, callback);
    }

    private void ask(byte request, long id, Callback callback) {
        AtomicLong seconds = new AtomicLong();
        leaderRequests.ask(outcome -> askOnce(request, id, new Callback() {
            @Override
            public void done(long given) {
                seconds.set(given);
                outcome.accept(null);
            }

            @Override
            public void failed(StoreError error) {
                outcome.accept(error);
            }
        }), error -> {
            if (error == null) {
                callback.done(seconds.get());
            } else {
                callback.failed(error);
            }
        });
    }

    private void askOnce(byte request, long id, Callback callback) {
        if (log.leadership().local()) {
            handle(request, id, callback);
            return;
        }
        leader.ask(request, ByteBuffer.allocate(Long.BYTES).putLong(id).array(), bytes -> {
            if (bytes == null || bytes.length != Long.BYTES) {
                callback.failed(log.leadership().known() ? StoreError.TIMEOUT : StoreError.NO_LEADER);
            } else {
                callback.done(ByteBuffer.wrap(bytes).getLong());
            }
        });
    }

    private void handle(byte request, long id, Callback callback) {
        if (request == PeerRequests.RENEW) {
            leases.renew(id, callback);
        } else {
            leases.remaining(id, callback);
        }
    }

    /** Handles a request of another member. An empty response means failure, or that it is not a lease request. */
    public void respond(byte request, byte[] body, Consumer<byte[]> callback) {
        if (request != PeerRequests.RENEW && request != PeerRequests.TIME_TO_LIVE || body.length != Long.BYTES) {
            callback.accept(new byte[0]);
            return;
        }
        handle(request, ByteBuffer.wrap(body).getLong(), new Callback() {
            @Override
            public void done(long seconds) {
                callback.accept(ByteBuffer.allocate(Long.BYTES).putLong(seconds).array());
            }

            @Override
            public void failed(StoreError error) {
                callback.accept(new byte[0]);
            }
        });
    }
}
