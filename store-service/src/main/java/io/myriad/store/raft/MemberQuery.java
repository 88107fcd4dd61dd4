package io.myriad.store.raft;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.peer.ClusterView;

/** Sends single requests to a member's peer URL from a process that has not joined the cluster. */
public final class MemberQuery {

    private static final long ANY_CLUSTER = 1;
    private static final long TIMEOUT_MILLIS = 5000;

    private static final Logger log = LoggerFactory.getLogger(MemberQuery.class);

    private MemberQuery() {}

    /**
     * Requests a member's view of its cluster without knowing the cluster ID, like etcd's {@code GET /members}.
     * Returns null if none of its URLs gives one.
     */
    public static @Nullable ClusterView view(Member member, @Nullable SslContext tls) throws InterruptedException {
        for (String url : member.peerUrls()) {
            byte[] answer = ask(PeerTransport.UNKNOWN_CLUSTER, url, tls, PeerTransport.MEMBERS, new byte[0]);
            try {
                if (answer != null && answer.length > 0) {
                    return ClusterView.parseFrom(answer);
                }
            } catch (InvalidProtocolBufferException e) {
                log.warn("Failed to get cluster members from {}: {}", url, e.getMessage());
            }
        }
        return null;
    }

    /** Sends a request to a member of the given cluster and waits for the response; returns null if there is none. */
    public static byte @Nullable [] ask(long clusterId, String url, @Nullable SslContext tls, byte kind,
            byte[] body) throws InterruptedException {
        CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
        try (PeerTransport transport = new PeerTransport(clusterId, tls, null)) {
            URI uri = URI.create(url);
            transport.locate(ANY_CLUSTER, InetSocketAddress.createUnresolved(uri.getHost(), uri.getPort()));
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
