package io.myriad.store;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.operation.StoreError;
import io.myriad.store.raft.Member;
import io.myriad.store.raft.MemberQuery;
import io.myriad.store.raft.PeerTransport;
import io.myriad.store.server.cluster.BootstrapRules;
import io.myriad.store.server.member.MemberReplacement;

/**
 * Implements {@code --rejoin-when-empty}: asks the other initial members until {@link BootstrapRules} let this one
 * begin a cluster, or until a running cluster has added it. It has no vote meanwhile.
 */
final class Rejoin implements AutoCloseable {

    private static final String REMEDY = "If most members have lost their data, run 'myriad recover', start the"
            + " remaining member with --force-new-cluster, or restore a snapshot into a new installation";
    private static final long CONFIRMATION_MILLIS = 50;
    private static final long RETRY_MILLIS = 500;

    /** Opens the peer URLs of a transport. */
    interface Listeners {
        void open(PeerTransport transport) throws IOException;
    }

    private final ClusterOptions options;
    private final DataDirectory directory;
    private final @Nullable SslContext tls;
    private final Listeners listeners;
    private final Consumer<String> waiting;
    private volatile long proposedClusterId;
    /** Tells the others that this member is empty. It is closed while a cluster runs, which would count it as connected. */
    private @Nullable PeerTransport responder;

    /**
     * @param tls the client context for connections to peers; null for plaintext
     * @param waiting receives the reason whenever the member has to ask again
     */
    Rejoin(ClusterOptions options, DataDirectory directory, @Nullable SslContext tls, Listeners listeners,
            Consumer<String> waiting) {
        this.options = options;
        this.directory = directory;
        this.tls = tls;
        this.listeners = listeners;
        this.waiting = waiting;
    }

    /** Blocks until the member has a cluster. Returns empty if a damaged member is to be recovered instead. */
    Optional<NewMember> await() throws IOException, InterruptedException {
        boolean empty = directory.isEmpty();
        Member self = new Member(empty && !options.existing() ? directory.proposedId() : 0, options.self().name(),
                options.self().peerUrls());
        while (empty || !directory.isRecoveryRequested()) {
            switch (BootstrapRules.decide(self, options.members(), askOthers())) {
                case BootstrapRules.Begin begin -> {
                    return Optional.of(NewMember.initial(self.id(), begin.members()));
                }
                case BootstrapRules.Replace replace -> {
                    close();
                    Optional<NewMember> added = replace(replace);
                    if (added.isPresent()) {
                        return added;
                    }
                }
                case BootstrapRules.Wait wait -> {
                    proposedClusterId = wait.proposedClusterId();
                    respondAs(self.id());
                    report(wait, self.id() != 0);
                }
            }
            TimeUnit.MILLISECONDS.sleep(proposedClusterId == 0 ? RETRY_MILLIS : CONFIRMATION_MILLIS);
        }
        return Optional.empty();
    }

    private Map<String, ClusterView> askOthers() throws InterruptedException {
        Map<String, ClusterView> answers = new HashMap<>();
        for (Member member : options.others()) {
            ClusterView view = MemberQuery.view(member, tls);
            if (view != null) {
                answers.put(member.name(), view);
            }
        }
        return answers;
    }

    /** Tries each view, since a peer that is cut off from its leader has an outdated one. */
    private Optional<NewMember> replace(BootstrapRules.Replace replace) throws InterruptedException {
        StoreError reason = StoreError.NO_LEADER;
        for (ClusterView view : replace.views()) {
            switch (MemberReplacement.attempt(view, options.self().peerUrls(), tls)) {
                case MemberReplacement.Added(var response) -> {
                    return Optional.of(NewMember.added(response.getMember().getID(), view, response.getMembersList()));
                }
                case MemberReplacement.Refused(StoreError error) -> reason = error;
            }
        }
        waiting.accept("a quorum of the other members has to accept it as a new member (" + reason.text() + "). "
                + REMEDY);
        return Optional.empty();
    }

    private void report(BootstrapRules.Wait wait, boolean mayBegin) {
        String silent = wait.silent().isEmpty() ? "" : " (no answer from " + String.join(", ", wait.silent()) + ")";
        waiting.accept(mayBegin
                ? "a new cluster begins when all members are empty and have the same --initial-cluster" + silent
                        + (silent.isEmpty() ? "" : ". " + REMEDY)
                : "no other member is running with data" + silent + ". " + REMEDY);
    }

    private void respondAs(long proposedId) throws IOException {
        if (responder == null && proposedId != 0) {
            responder = PeerTransport
                    .outsideOfCluster(() -> BootstrapRules.emptyView(proposedId, proposedClusterId).toByteArray());
            listeners.open(responder);
        }
    }

    /** Stops answering the other members, and frees the peer ports. */
    @Override
    public void close() {
        proposedClusterId = 0;
        if (responder != null) {
            responder.close();
            responder = null;
        }
    }
}
