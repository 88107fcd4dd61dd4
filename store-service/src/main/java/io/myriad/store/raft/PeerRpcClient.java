package io.myriad.store.raft;

import java.util.concurrent.Executor;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.ConnectionFailureException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Adapts {@link PeerTransport} to JRaft's RPC client. A cluster of one member has no transport and never connects.
 */
final class PeerRpcClient implements RpcClient {

    private @Nullable PeerTransport transport;
    private @Nullable ReplicatorGroup replicators;
    /** Minimum timeout of heartbeats. JRaft's own is so short that a slow follower would count as a silent one. */
    private long heartbeatTimeoutMillis;

    @Override
    public boolean init(RpcOptions options) {
        PeerTransport own = ((JRaftOptions) options).transport();
        ReplicatorGroup group = replicators;
        transport = own;
        heartbeatTimeoutMillis = ((JRaftOptions) options).getLeaderLeaseTimeoutMs();
        if (own != null && group != null) {
            own.onConnect(endpoint -> group.checkReplicator(new PeerId(endpoint, 0), true));
        }
        return true;
    }

    @Override
    public void shutdown() {
        // The member owns the transport and closes it.
    }

    /** JRaft calls this before it sends votes and entries. */
    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return checkConnection(endpoint, true);
    }

    /** A pending connection counts as connected, because messages wait for it. */
    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        PeerTransport own = transport;
        PeerConnection connection = own == null ? null : own.connection(endpoint, createIfAbsent);
        return connection != null ? connection.isWritable() : own != null && own.isConnecting(endpoint);
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        if (transport != null) {
            transport.disconnect(endpoint);
        }
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicatorGroup) {
        replicators = replicatorGroup;
    }

    /**
     * Always fails. JRaft calls this only to ping a member that it has no connection to, and holds the node's lock
     * meanwhile, so blocking would make an election wait for a dead member.
     */
    @Override
    public Object invokeSync(Endpoint endpoint, Object request, @Nullable InvokeContext context, long timeoutMillis)
            throws RemotingException {
        throw new ConnectionFailureException("no connection to " + endpoint);
    }

    @Override
    public void invokeAsync(Endpoint endpoint, Object request, @Nullable InvokeContext context, InvokeCallback callback,
            long timeoutMillis) throws RemotingException {
        PeerTransport own = transport;
        if (own == null) {
            throw new ConnectionFailureException("no connection to " + endpoint);
        }
        own.whenConnected(endpoint, connection -> {
            if (connection == null) {
                PeerConnection.complete(callback, null,
                        new ConnectionFailureException("no connection to " + endpoint));
            } else if (request instanceof InstallSnapshotRequest) {
                connection.request(request, observed(callback, own.observer().sendingSnapshot(endpoint.getIp())),
                        timeoutMillis);
            } else if (request instanceof AppendEntriesRequest) {
                connection.request(request, callback, Math.max(timeoutMillis, heartbeatTimeoutMillis));
            } else {
                connection.request(request, callback, timeoutMillis);
            }
        });
    }

    private static InvokeCallback observed(InvokeCallback callback, PeerObserver.Transfer transfer) {
        return new InvokeCallback() {
            @Override
            public void complete(@Nullable Object result, @Nullable Throwable error) {
                transfer.ended(result instanceof InstallSnapshotResponse response && response.getSuccess());
                callback.complete(result, error);
            }

            @Override
            public @Nullable Executor executor() {
                return callback.executor();
            }
        };
    }
}
