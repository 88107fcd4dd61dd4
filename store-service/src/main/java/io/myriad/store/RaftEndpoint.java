package io.myriad.store;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.stereotype.Component;

import io.myriad.store.raft.ProposalBatcher;
import io.myriad.store.raft.ReplicatedLog;
import io.myriad.store.server.member.StoreMember;

/** {@code /actuator/raft}: this member's view of the Raft group. */
@Component
@Endpoint(id = "raft")
public final class RaftEndpoint {
    /**
     * The state of Raft on one member. IDs are hexadecimal, as etcdctl prints them.
     *
     * @param role {@code leader}, {@code follower} or {@code learner}
     * @param leader the name of the leader; empty if there is none
     */
    public record RaftStatus(String clusterId, String memberId, String role, String leader, long term,
            long committedIndex, long appliedIndex, int pendingProposals, ProposalBatcher.Commits commits,
            List<MemberStatus> members) {}

    /** A member of the group; the name is empty until it has started. */
    public record MemberStatus(String id, String name, List<String> peerUrls, boolean learner, boolean leader) {}

    private final ObjectProvider<StoreService> store;

    public RaftEndpoint(ObjectProvider<StoreService> store) {
        this.store = store;
    }

    /** Returns null, which is HTTP 404, if no member runs in this process. */
    @ReadOperation
    public @Nullable RaftStatus raft() {
        StoreService service = store.getIfAvailable();
        StoreMember member = service == null ? null : service.member();
        return member == null ? null : status(member);
    }

    static RaftStatus status(StoreMember member) {
        ReplicatedLog.Leadership leadership = member.log().leadership();
        List<MemberStatus> members = member.machine().membership().list().stream()
                .map(each -> new MemberStatus(Long.toHexString(each.getID()), each.getName(), each.getPeerURLsList(),
                        each.getIsLearner(), each.getID() == leadership.leaderId()))
                .toList();
        return new RaftStatus(Long.toHexString(member.bootstrap().clusterId()),
                Long.toHexString(member.bootstrap().self().id()),
                leadership.local() ? "leader" : member.isVoter() ? "follower" : "learner",
                members.stream().filter(MemberStatus::leader).map(MemberStatus::name).findFirst().orElse(""),
                leadership.term(), member.log().committedIndex(), member.log().appliedIndex(),
                member.pendingProposals(), member.commits(),
                members);
    }
}
