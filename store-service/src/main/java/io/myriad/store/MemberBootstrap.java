package io.myriad.store;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.myriad.store.api.MemberListResponse;
import io.myriad.store.raft.Member;
import io.myriad.store.raft.MemberQuery;
import io.myriad.store.server.cluster.Bootstrap;
import io.myriad.store.server.member.InitialState;
import io.myriad.store.server.member.MemberReplacement;
import io.myriad.store.state.Membership;

/**
 * Determines the identity of a member with an empty data directory: an initial member of a new cluster, or a member
 * that was added to a running one. Rules and error texts are those of etcd's bootstrap.
 */
final class MemberBootstrap implements DataDirectory.First {

    private static final Logger log = LoggerFactory.getLogger(MemberBootstrap.class);

    private final StoreOptions options;
    private final @Nullable SslContext tls;
    private Membership known;

    /** @param tls the client context for connections to peers; null for plaintext */
    MemberBootstrap(StoreOptions options, @Nullable SslContext tls) {
        this.options = options;
        this.tls = tls;
        this.known = Membership.UNKNOWN
                .begin(options.cluster().members().stream().map(MemberBootstrap::message).toList());
    }

    /** Converts a member to its API message; one that has never started has no name. */
    private static io.myriad.store.api.Member message(Member member) {
        return io.myriad.store.api.Member.newBuilder().setID(member.id()).addAllPeerURLs(member.peerUrls()).build();
    }

    /** Returns the members that are known so far: those of the running cluster, if it was queried. */
    Membership known() {
        return known;
    }

    /** Determines this member's identity; throws with a message for the user if it must not start. */
    @Override
    public DataDirectory.Identity identity() throws IOException {
        MemberListResponse cluster = ask();
        if (options.cluster().existing()) {
            return join(cluster);
        }
        return cluster != null && options.cluster().rejoinWhenEmpty() && !isBeginning(cluster)
                ? join(succeed(cluster))
                : begin(cluster);
    }

    @Override
    public void makeState(DataDirectory.Identity identity, Path raftDirectory) throws IOException {
        Path snapshot = options.cluster().snapshot();
        if (snapshot == null || identity.joined() && options.cluster().rejoinWhenEmpty()) {
            return;
        }
        if (identity.joined()) {
            throw new IOException(
                    "--initial-snapshot cannot be used when joining an existing cluster, which provides the data");
        }
        InitialState.make(snapshot, raftDirectory, options.cluster().members(),
                Bootstrap.diskOf(options.dataDirectory()));
    }

    private @Nullable MemberListResponse ask() throws IOException {
        for (Member member : options.cluster().members()) {
            for (String url : member.name().equals(options.name()) ? List.<String>of() : member.peerUrls()) {
                URI uri = URI.create(url);
                try {
                    byte[] answer = MemberQuery.members(
                            InetSocketAddress.createUnresolved(uri.getHost(), uri.getPort()), tls);
                    MemberListResponse response = answer == null ? null : MemberListResponse.parseFrom(answer);
                    if (response != null && response.getMembersCount() > 0) {
                        return response;
                    }
                } catch (InvalidProtocolBufferException e) {
                    log.warn("Failed to get cluster members from {}: {}", url, e.getMessage());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IOException("interrupted while asking " + url + " for the members of the cluster");
                }
            }
        }
        return null;
    }

    private MemberListResponse succeed(MemberListResponse cluster) throws IOException {
        try {
            return MemberReplacement.begin(cluster, options.cluster().self().peerUrls(), tls);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while replacing the member that lost its data");
        }
    }

    /** Whether the other members have just bootstrapped the cluster, with this one as an initial member. */
    private boolean isBeginning(MemberListResponse cluster) {
        long id = options.cluster().self().id();
        return cluster.getMembersList().stream()
                .anyMatch(member -> member.getID() == id && member.getClientURLsCount() == 0);
    }

    private DataDirectory.Identity begin(@Nullable MemberListResponse cluster) throws IOException {
        long id = options.cluster().self().id();
        if (cluster != null && cluster.getMembersList().stream()
                .anyMatch(member -> member.getID() == id && member.getClientURLsCount() > 0)) {
            throw new IOException("member " + Long.toHexString(id) + " has already been bootstrapped");
        }
        return new DataDirectory.Identity(Member.clusterId(options.cluster().members()), id, false);
    }

    private DataDirectory.Identity join(@Nullable MemberListResponse cluster) throws IOException {
        if (cluster == null) {
            throw new IOException("cannot fetch cluster info from peer urls: "
                    + "could not retrieve cluster information from the given URLs");
        }
        String problem = "error validating peerURLs of cluster " + Long.toHexString(cluster.getHeader().getClusterId());
        if (cluster.getMembersCount() != options.cluster().members().size()) {
            throw new IOException(problem + ": member count is unequal");
        }
        long self = 0;
        List<Member> unmatched = new ArrayList<>(options.cluster().members());
        for (io.myriad.store.api.Member member : cluster.getMembersList()) {
            Set<String> urls = new HashSet<>(member.getPeerURLsList());
            Member match = unmatched.stream().filter(each -> urls.equals(new HashSet<>(each.peerUrls()))).findFirst()
                    .orElseThrow(() -> new IOException(problem + ": PeerURLs: no match found for existing member ("
                            + Long.toHexString(member.getID()) + ", " + member.getPeerURLsList() + ")"));
            unmatched.remove(match);
            if (match.name().equals(options.name())) {
                self = member.getID();
            }
        }
        known = Membership.UNKNOWN.begin(cluster.getMembersList());
        log.info("Joining cluster {} as member {}", Long.toHexString(cluster.getHeader().getClusterId()),
                Long.toHexString(self));
        return new DataDirectory.Identity(cluster.getHeader().getClusterId(), self, true);
    }
}
