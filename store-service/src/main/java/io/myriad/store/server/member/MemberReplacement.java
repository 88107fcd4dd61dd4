package io.myriad.store.server.member;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import com.google.protobuf.MessageLite;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.Member;
import io.myriad.store.api.MemberAddRequest;
import io.myriad.store.api.MemberListResponse;
import io.myriad.store.api.MemberRemoveRequest;
import io.myriad.store.operation.Command;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.MemberQuery;
import io.myriad.store.server.cluster.ClusterChanges;
import io.myriad.store.server.consensus.PeerRequests;

/**
 * Replaces a member that has lost its data by a new one with the same peer URLs, like {@code member remove} followed by
 * {@code member add}. It must not keep its ID, because it no longer knows the entries that it acknowledged and the
 * votes that it cast.
 */
public final class MemberReplacement {

    private static final Logger log = LoggerFactory.getLogger(MemberReplacement.class);
    /** Timeout of a membership change; long enough for an election, in case the lost member was the leader. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long RETRY_MILLIS = 100;

    private final List<String> urls;
    private final @Nullable SslContext tls;
    private MemberListResponse cluster;

    private MemberReplacement(MemberListResponse cluster, List<String> urls, @Nullable SslContext tls) {
        this.cluster = cluster;
        this.urls = urls;
        this.tls = tls;
    }

    /**
     * Removes the lost member and adds the new one, unless an earlier start has already done so. Blocks.
     *
     * @param cluster the members of the running cluster
     * @param urls the peer URLs of both the lost and the new member
     * @param tls TLS context for connecting to the other members; null for plaintext
     * @return the resulting members, including the new one
     * @throws IOException with a message for the user if the cluster rejects the change
     */
    public static MemberListResponse begin(MemberListResponse cluster, List<String> urls, @Nullable SslContext tls)
            throws IOException, InterruptedException {
        MemberReplacement succession = new MemberReplacement(cluster, urls, tls);
        Member present = succession.present();
        if (present != null && present.getClientURLsCount() > 0) {
            log.warn("Member {} has lost its data, replacing it", Long.toHexString(present.getID()));
            succession.change(Command.MEMBER_REMOVE, MemberRemoveRequest.newBuilder().setID(present.getID()).build());
        }
        if (succession.present() == null) {
            succession.change(Command.MEMBER_ADD, MemberAddRequest.newBuilder().addAllPeerURLs(urls).build());
        }
        return succession.cluster;
    }

    private @Nullable Member present() {
        return cluster.getMembersList().stream()
                .filter(member -> Set.copyOf(member.getPeerURLsList()).equals(Set.copyOf(urls))).findFirst()
                .orElse(null);
    }

    /** Sends a membership change to each member in turn until the leader has applied it. */
    private void change(Command command, MessageLite request) throws IOException, InterruptedException {
        byte[] body = ClusterChanges.encode(command, request.toByteArray());
        List<String> others = cluster.getMembersList().stream().flatMap(member -> member.getPeerURLsList().stream())
                .filter(url -> !urls.contains(url)).toList();
        long deadlineNanos = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            StoreError reason = StoreError.NOT_LEADER;
            for (String url : others) {
                StoreError refusal = ask(url, body);
                if (refusal == null) {
                    return;
                }
                reason = refusal == StoreError.NOT_LEADER ? reason : refusal;
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IOException("the data directory is empty, and the cluster cannot replace this member: "
                        + reason.text());
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    /** Sends a membership change to one member; returns the error, or null on success. */
    private @Nullable StoreError ask(String url, byte[] body) throws InterruptedException {
        URI uri = URI.create(url);
        byte[] answer = MemberQuery.ask(cluster.getHeader().getClusterId(),
                InetSocketAddress.createUnresolved(uri.getHost(), uri.getPort()), tls, PeerRequests.CHANGE, body);
        StoreError[] refusal = {null};
        ClusterChanges.receive(answer, (error, changed) -> {
            refusal[0] = error;
            if (error == null) {
                cluster = cluster.toBuilder().clearMembers().addAllMembers(changed.getMembersList()).build();
            }
        });
        return refusal[0];
    }
}
