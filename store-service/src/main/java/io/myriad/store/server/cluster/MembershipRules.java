package io.myriad.store.server.cluster;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

import org.jspecify.annotations.Nullable;

import io.myriad.store.api.Member;
import io.myriad.store.operation.StoreError;
import io.myriad.store.state.Membership;

/**
 * The checks of {@code --strict-reconfig-check}, which reject changes that would cost the cluster its quorum: etcd's
 * {@code mayAddMember}, {@code mayRemoveMember} and {@code mayPromoteMember}. Unlike in etcd, a member counts as
 * connected immediately, not after five seconds.
 */
public final class MembershipRules {

    /** Percentage of the leader's log that a learner must have before it can be promoted. */
    private static final int READY_PERCENT = 90;
    private static final Set<String> SCHEMES = Set.of("http", "https");

    private MembershipRules() {}

    /** Validates peer URLs and sorts them as etcd does; returns null if the list is empty or a URL is invalid. */
    public static @Nullable List<String> urls(List<String> given) {
        List<String> urls = new ArrayList<>();
        for (String each : given) {
            try {
                URI url = new URI(each.trim());
                if (url.getScheme() == null || !SCHEMES.contains(url.getScheme()) || url.getHost() == null
                        || url.getPort() < 0 || !url.getPath().isEmpty()) {
                    return null;
                }
                urls.add(each.trim());
            } catch (URISyntaxException e) {
                return null;
            }
        }
        return urls.isEmpty() ? null : urls.stream().sorted().toList();
    }

    /** @param connected tests whether a member is connected; true for this member */
    static @Nullable StoreError mayAdd(Membership state, boolean asLearner, LongPredicate connected) {
        List<Member> voters = state.voters();
        // A single-member cluster may always grow, so that a cluster can be rebuilt from its last member.
        boolean restoring = started(voters) == 1 && voters.size() == 1;
        if (!asLearner && !restoring && started(voters) < quorum(voters.size() + 1)) {
            return StoreError.MEMBERS_NOT_STARTED;
        }
        return voters.size() == 1 || connected(voters, connected) >= quorum(voters.size() + 1)
                ? null
                : StoreError.UNHEALTHY;
    }

    /** @param connected tests whether a member is connected; true for this member */
    static @Nullable StoreError mayRemove(Membership state, long id, LongPredicate connected) {
        if (state.isLearner(id)) {
            return null;
        }
        List<Member> voters = state.voters();
        List<Member> others = voters.stream().filter(member -> member.getID() != id).toList();
        if (started(others) < quorum(others.size())) {
            return StoreError.MEMBERS_NOT_STARTED;
        }
        return !connected.test(id) || connected(voters, connected) - 1 >= 1 + (voters.size() - 1) / 2
                ? null
                : StoreError.UNHEALTHY;
    }

    /** Checks that enough members are started for a promotion. The learner itself counts as started. */
    static @Nullable StoreError mayPromote(Membership state) {
        List<Member> voters = state.voters();
        return started(voters) + 1 < quorum(voters.size() + 1) ? StoreError.MEMBERS_NOT_STARTED : null;
    }

    /** Whether a learner has caught up with the leader enough to be promoted. */
    static boolean isReady(long learnerIndex, long leaderIndex) {
        return learnerIndex * 100 >= leaderIndex * READY_PERCENT;
    }

    private static int quorum(int voters) {
        return voters / 2 + 1;
    }

    /** Counts the started members. A member that has never started has no name. */
    private static long started(List<Member> members) {
        return members.stream().filter(member -> !member.getName().isEmpty()).count();
    }

    private static long connected(List<Member> members, LongPredicate connected) {
        return members.stream().filter(member -> connected.test(member.getID())).count();
    }
}
