package io.myriad.store.server.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.raft.Member;

/**
 * Decides how a member without usable data continues under {@code --rejoin-when-empty}, from the answers of the other
 * initial members. No answer never counts as "empty".
 *
 * <p>An empty member proposes a random ID for itself, and forgets it before its first vote. A cluster that lists this
 * ID was therefore begun with this very data directory. The cluster's ID is derived from the members' IDs, so two
 * histories never share one.
 *
 * <p>A cluster begins when all members propose the same cluster ID. Without that second round, a member that lost its
 * directory between two answers would leave the others in different clusters.
 */
public final class BootstrapRules {

    /** The next step of the member. */
    public sealed interface Decision {}

    /** Start as an initial member of a new cluster. */
    public record Begin(List<Member> members) implements Decision {}

    /** Ask a running cluster, as seen by these peers, to replace the member that has this one's peer URLs. */
    public record Replace(List<ClusterView> views) implements Decision {}

    /**
     * Ask again.
     *
     * @param proposedClusterId the cluster that this member is ready to begin; 0 for none
     * @param silent the names of the members that did not answer
     */
    public record Wait(long proposedClusterId, List<String> silent) implements Decision {}

    private BootstrapRules() {}

    /** Returns the answer that an empty member gives to the others. */
    public static ClusterView emptyView(long proposedId, long proposedClusterId) {
        return ClusterView.newBuilder().setHeader(ResponseHeader.newBuilder().setMemberId(proposedId))
                .setProposedClusterId(proposedClusterId).build();
    }

    /**
     * Decides the next step.
     *
     * @param self this member with its proposed ID, which is 0 if it has had data
     * @param initial the members of {@code --initial-cluster}, including this one
     * @param answers the latest answers by member name; a silent member has none
     */
    public static Decision decide(Member self, List<Member> initial, Map<String, ClusterView> answers) {
        List<ClusterView> running = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        List<Member> empty = new ArrayList<>();
        for (Member member : initial) {
            ClusterView answer = answers.getOrDefault(member.name(), ClusterView.getDefaultInstance());
            if (member.name().equals(self.name())) {
                empty.add(self);
            } else if (answer.getMembersCount() > 0) {
                running.add(answer);
            } else if (answer.getHeader().getMemberId() == 0) {
                silent.add(member.name());
            } else {
                empty.add(new Member(answer.getHeader().getMemberId(), member.name(), member.peerUrls()));
            }
        }
        for (ClusterView view : running) {
            List<Member> members = view.getMembersList().stream().map(Member::of).toList();
            if (Member.clusterId(members) == view.getHeader().getClusterId() && members.stream().anyMatch(
                    each -> each.id() == self.id()
                            && Set.copyOf(each.peerUrls()).equals(Set.copyOf(self.peerUrls())))) {
                return new Begin(members);
            }
        }
        if (!running.isEmpty()) {
            return new Replace(running);
        }
        // A stale DNS record can lead to another member, or to this one.
        boolean distinct = empty.stream().map(Member::id).distinct().count() == empty.size();
        if (self.id() == 0 || !silent.isEmpty() || !distinct) {
            return new Wait(0, silent);
        }
        long clusterId = Member.clusterId(empty);
        return answers.values().stream().allMatch(answer -> answer.getProposedClusterId() == clusterId)
                ? new Begin(empty)
                : new Wait(clusterId, List.of());
    }
}
