package io.myriad.local.lifecycle;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;

import static org.assertj.core.api.Assertions.assertThat;

final class RestartRulesTest {
    private static final Component LEADER = new Component(ServiceKind.STORE, 1, 3);
    private static final Component SECOND = new Component(ServiceKind.STORE, 2, 3);
    private static final Component THIRD = new Component(ServiceKind.STORE, 3, 3);
    private static final List<Component> ALL = List.of(LEADER, SECOND, THIRD);

    @Test
    void anOutdatedLeaderIsRestartedAsSoonAsAnUpgradedMemberCanTakeOver() {
        assertThat(RestartRules.outdatedLeader(ALL, List.of(LEADER), List.of())).isEmpty();
        assertThat(RestartRules.outdatedLeader(List.of(LEADER, THIRD), List.of(LEADER), List.of(SECOND)))
                .contains(LEADER);
    }

    @Test
    void anUpgradedLeaderIsRestartedLast() {
        assertThat(RestartRules.outdatedLeader(ALL, List.of(LEADER), ALL)).isEmpty();
        assertThat(RestartRules.next(List.of(LEADER, THIRD), List.of(LEADER))).isEqualTo(THIRD);
    }

    @Test
    void aLeaderThatWasNotSelectedIsNotRestarted() {
        assertThat(RestartRules.outdatedLeader(List.of(THIRD), List.of(LEADER), List.of(SECOND))).isEmpty();
    }
}
