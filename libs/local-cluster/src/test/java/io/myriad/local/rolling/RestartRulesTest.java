package io.myriad.local.rolling;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.local.cluster.Component;
import io.myriad.local.cluster.ServiceKind;

import static org.assertj.core.api.Assertions.assertThat;

final class RestartRulesTest {
    private static final Component LEADER = new Component(ServiceKind.STORE, 1, 3);
    private static final Component THIRD = new Component(ServiceKind.STORE, 3, 3);

    @Test
    void theLeaderIsRestartedLast() {
        assertThat(RestartRules.next(List.of(LEADER, THIRD), List.of(LEADER))).isEqualTo(THIRD);
    }
}
