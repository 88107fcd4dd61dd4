package io.myriad.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.raft.Member;
import io.myriad.store.raft.MemberQuery;

/**
 * Determines the identity of a member with an empty data directory: an initial member of a new cluster, or a member
 * that was added to a running one. Rules and error texts are those of etcd's bootstrap.
 */
final class MemberBootstrap {

    private final ClusterOptions options;
    private final @Nullable SslContext tls;

    /** @param tls the client context for connections to peers; null for plaintext */
    MemberBootstrap(ClusterOptions options, @Nullable SslContext tls) {
        this.options = options;
        this.tls = tls;
    }

    /** Determines this member's identity; throws with a message for the user if it must not start. */
    NewMember decide() throws IOException, InterruptedException {
        ClusterView cluster = ask();
        if (options.existing()) {
            return join(cluster);
        }
        requireUnstarted(cluster, options.self().id());
        return NewMember.initial(options.self().id(), options.members());
    }

    private @Nullable ClusterView ask() throws InterruptedException {
        for (Member member : options.others()) {
            ClusterView view = MemberQuery.view(member, tls);
            if (view != null && view.getMembersCount() > 0) {
                return view;
            }
        }
        return null;
    }

    private static void requireUnstarted(@Nullable ClusterView cluster, long id) throws IOException {
        if (cluster != null && cluster.getMembersList().stream()
                .anyMatch(member -> member.getID() == id && member.getClientURLsCount() > 0)) {
            throw new IOException("member " + Long.toHexString(id) + " has already been bootstrapped; if it has lost"
                    + " its data, remove it from the cluster and add it again, or use --rejoin-when-empty");
        }
    }

    private NewMember join(@Nullable ClusterView cluster) throws IOException {
        if (cluster == null) {
            throw new IOException("cannot fetch cluster info from peer urls: "
                    + "could not retrieve cluster information from the given URLs");
        }
        String problem = "error validating peerURLs of cluster " + Long.toHexString(cluster.getHeader().getClusterId());
        if (cluster.getMembersCount() != options.members().size()) {
            throw new IOException(problem + ": member count is unequal");
        }
        long self = 0;
        List<Member> unmatched = new ArrayList<>(options.members());
        for (io.myriad.store.api.Member member : cluster.getMembersList()) {
            Set<String> urls = new HashSet<>(member.getPeerURLsList());
            Member match = unmatched.stream().filter(each -> urls.equals(new HashSet<>(each.peerUrls()))).findFirst()
                    .orElseThrow(() -> new IOException(problem + ": PeerURLs: no match found for existing member ("
                            + Long.toHexString(member.getID()) + ", " + member.getPeerURLsList() + ")"));
            unmatched.remove(match);
            if (match.name().equals(options.self().name())) {
                self = member.getID();
            }
        }
        if (options.snapshot() != null) {
            throw new IOException(
                    "--initial-snapshot cannot be used when joining an existing cluster, which provides the data");
        }
        requireUnstarted(cluster, self);
        return NewMember.added(self, cluster, cluster.getMembersList());
    }
}
