package io.myriad.store.raft;

import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;

/**
 * Replaces JRaft's transport with {@link PeerTransport}. JRaft finds this class through {@code META-INF/services}.
 */
@SPI(priority = 10)
public final class PeerRpcFactory implements RaftRpcFactory {

    /** Called by JRaft's service loader. */
    public PeerRpcFactory() {}

    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {
        // Not needed: PeerMessages encodes the messages.
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return new PeerRpcClient();
    }

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, ConfigHelper<RpcServer> helper) {
        throw new UnsupportedOperationException("PeerTransport is created by its owner");
    }
}
