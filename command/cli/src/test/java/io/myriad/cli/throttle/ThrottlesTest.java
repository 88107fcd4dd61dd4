package io.myriad.cli.throttle;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ThrottlesTest {
    @ParameterizedTest
    @ValueSource(strings = {"system:masters", "kubernetes-admin", "system:kube-controller-manager",
            "system:kube-scheduler", "myriad:hollow-nodes", "system:apiserver", "system:node:a", "system:node:*", "*",
            ""})
    void refusesTheControlPlaneAndWildcards(String user) {
        assertThatThrownBy(() -> Throttles.requireThrottleable(user)).isInstanceOf(UserError.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jane", "system:serviceaccount:kube-system:cilium", "system:kube-proxy"})
    void acceptsOtherUsers(String user) {
        assertThatCode(() -> Throttles.requireThrottleable(user)).doesNotThrowAnyException();
    }
}
