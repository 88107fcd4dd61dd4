package io.myriad.dashboard.action;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.dashboard.cluster.ClusterFixture;
import io.myriad.dashboard.cluster.NodeState;

import static org.assertj.core.api.Assertions.assertThat;

class ImpactTest {
    private final List<NodeState> working = List.of(ClusterFixture.node("a", "True"), ClusterFixture.node("b", "True"));
    private final List<NodeState> all = List.of(working.get(0), working.get(1), ClusterFixture.node("c", "False"));

    @Test
    void nodesThatHaveFailedDoNotRemain() {
        assertThat(Impact.of(all, working, Long.MAX_VALUE)).isEqualTo(new Impact(2, 0));
    }

    @Test
    void scalingLosesAtMostTheRemovedNodes() {
        assertThat(Impact.of(all, all, 1)).isEqualTo(new Impact(1, 1));
        assertThat(Impact.of(all, all, -5)).isEqualTo(new Impact(0, 2));
    }
}
