package io.myriad.store.raft;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/** Sends single requests to a member's peer URL from a process that has not joined the cluster. */
public final class MemberQuery {

    private static final long ANY_CLUSTER = 1;
    private static final long TIMEOUT_MILLIS = 5000;

    private MemberQuery() {}

    /** Requests the member list without knowing the cluster ID, like etcd's {@code GET /members}. See {@link #ask}. */
    public static byte @Nullable [] members(InetSocketAddress address, @Nullable SslContext tls)
            throws InterruptedException {
        return ask(PeerTransport.UNKNOWN_CLUSTER, address, tls, PeerTransport.MEMBERS, new byte[0]);
    }

    /** Sends a request to a member of the given cluster and waits for the response; returns null if there is none. */
    public static byte @Nullable [] ask(long clusterId, InetSocketAddress address, @Nullable SslContext tls, byte kind,
            byte[] body) throws InterruptedException {
        CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
        try (PeerTransport transport = new PeerTransport(clusterId, tls, null)) {
            transport.locate(ANY_CLUSTER, address);
            PeerConnection connection = transport.awaitConnection(RaftGroup.peerOf(ANY_CLUSTER).getEndpoint());
            if (connection == null) {
                return null;
            }
            connection.ask(kind, body, answer::complete, TIMEOUT_MILLIS);
            return answer.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return null;
        }
    }
}
