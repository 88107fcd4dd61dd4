package io.myriad.store.server.cluster;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.peer.ClusterView;
import io.myriad.store.raft.Member;

import static io.myriad.store.server.cluster.BootstrapRules.emptyView;
import static org.assertj.core.api.Assertions.assertThat;

final class BootstrapRulesTest {
    private static final List<Member> FLAGS = members(91, 92, 93);
    private static final List<Member> PROPOSED = members(1, 2, 3);
    private static final long CLUSTER = Member.clusterId(PROPOSED);

    private static List<Member> members(long a, long b, long c) {
        return List.of(member(a, "a"), member(b, "b"), member(c, "c"));
    }

    private static Member member(long id, String name) {
        return new Member(id, name, List.of("http://" + name + ":2380"));
    }

    private static ClusterView running(List<Member> members) {
        return ClusterView.newBuilder().setHeader(ResponseHeader.newBuilder().setClusterId(Member.clusterId(members)))
                .addAllMembers(members.stream().map(Member::unstarted).toList()).build();
    }

    private static BootstrapRules.Decision decide(long proposedId, Map<String, ClusterView> answers) {
        return BootstrapRules.decide(member(proposedId, "a"), FLAGS, answers);
    }

    @Test
    void aMajorityOfEmptyMembersWaitsForTheSilentOne() {
        assertThat(decide(1, Map.of("b", emptyView(2, CLUSTER)))).isEqualTo(new BootstrapRules.Wait(0, List.of("c")));
    }

    @Test
    void aClusterBeginsWhenAllProposeIt() {
        assertThat(decide(1, Map.of("b", emptyView(2, CLUSTER), "c", emptyView(3, 0))))
                .isEqualTo(new BootstrapRules.Wait(CLUSTER, List.of()));
        assertThat(decide(1, Map.of("b", emptyView(2, CLUSTER), "c", emptyView(3, CLUSTER))))
                .isEqualTo(new BootstrapRules.Begin(PROPOSED));
    }

    @Test
    void aDamagedMemberBeginsNoCluster() {
        assertThat(decide(0, Map.of("b", emptyView(2, 0), "c", emptyView(3, 0))))
                .isEqualTo(new BootstrapRules.Wait(0, List.of()));
    }

    @Test
    void oneMemberCannotAnswerForTwo() {
        ClusterView twice = emptyView(2, Member.clusterId(members(1, 2, 2)));
        assertThat(decide(1, Map.of("b", twice, "c", twice))).isEqualTo(new BootstrapRules.Wait(0, List.of()));
    }

    @Test
    void aLateMemberJoinsOnlyTheClusterThatBeganWithItsDirectory() {
        assertThat(decide(1, Map.of("b", running(PROPOSED)))).isInstanceOf(BootstrapRules.Begin.class);
        assertThat(decide(7, Map.of("b", running(PROPOSED)))).isInstanceOf(BootstrapRules.Replace.class);
        assertThat(decide(1, Map.of("b", running(FLAGS)))).isInstanceOf(BootstrapRules.Replace.class);
    }
}
