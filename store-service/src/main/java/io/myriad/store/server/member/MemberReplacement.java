package io.myriad.store.server.member;

import java.util.List;
import java.util.Set;

import com.google.protobuf.MessageLite;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.Member;
import io.myriad.store.api.MemberAddRequest;
import io.myriad.store.api.MemberAddResponse;
import io.myriad.store.api.MemberRemoveRequest;
import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.MemberQuery;
import io.myriad.store.server.cluster.ClusterChanges;
import io.myriad.store.server.consensus.PeerRequests;

/**
 * Replaces a member that has lost data by a new one with the same peer URLs, like {@code member remove} followed by
 * {@code member add}. It must not keep its ID, because it no longer knows the entries that it acknowledged and the
 * votes that it cast. That holds for a member without a name too, which may have voted before it published one.
 */
public final class MemberReplacement {

    private static final Logger log = LoggerFactory.getLogger(MemberReplacement.class);

    /** The result of an attempt. */
    public sealed interface Outcome {}

    /** A quorum has agreed. The response has the new member, and all members. */
    public record Added(MemberAddResponse response) implements Outcome {}

    /** The attempt failed, and may be repeated with a newer view. */
    public record Refused(StoreError error) implements Outcome {}

    private MemberReplacement() {}

    /**
     * Makes one attempt. Blocks.
     *
     * @param urls the peer URLs of both the lost and the new member
     * @param tls TLS context for connecting to the other members; null for plaintext
     */
    public static Outcome attempt(ClusterView cluster, List<String> urls, @Nullable SslContext tls)
            throws InterruptedException {
        for (Member member : cluster.getMembersList()) {
            if (Set.copyOf(member.getPeerURLsList()).equals(Set.copyOf(urls))) {
                if (change(cluster, urls, tls, Command.MEMBER_REMOVE,
                        MemberRemoveRequest.newBuilder().setID(member.getID()).build()) instanceof Refused refused) {
                    return refused;
                }
                log.warn("Removed member {}, which has lost its data", Long.toHexString(member.getID()));
            }
        }
        return change(cluster, urls, tls, Command.MEMBER_ADD,
                MemberAddRequest.newBuilder().addAllPeerURLs(urls).build());
    }

    /** Sends a membership change to each other member in turn, until the leader has applied it. */
    private static Outcome change(ClusterView cluster, List<String> urls, @Nullable SslContext tls, Command command,
            MessageLite request) throws InterruptedException {
        byte[] body = ClusterChanges.encode(command, request.toByteArray());
        Outcome[] outcome = {new Refused(StoreError.NO_LEADER)};
        for (String url : cluster.getMembersList().stream().flatMap(member -> member.getPeerURLsList().stream())
                .filter(each -> !urls.contains(each)).toList()) {
            byte[] answer = MemberQuery.ask(cluster.getHeader().getClusterId(), url, tls, PeerRequests.CHANGE, body);
            ClusterChanges.receive(answer, (error, response) -> {
                if (error == null) {
                    outcome[0] = new Added(response);
                } else if (answer != null && error != StoreError.NOT_LEADER) {
                    outcome[0] = new Refused(error);
                }
            });
            if (outcome[0] instanceof Added) {
                break;
            }
        }
        return outcome[0];
    }
}
