package io.myriad.apiserver.http.endpoint;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

import io.myriad.apiserver.http.endpoint.HealthChecks.Scope;

import static org.assertj.core.api.Assertions.assertThat;

class HealthChecksTest {
    @Test
    void eachEndpointHasItsChecks() {
        AtomicBoolean plugins = new AtomicBoolean();
        HealthChecks checks = new HealthChecks(List.of("ping", "etcd-readiness", "kms-providers", "hook"))
                .set("kms-providers", Scope.NOT_LIVE, plugins::get).set("ping", Scope.EVERYWHERE, () -> true)
                .set("etcd-readiness", Scope.ONLY_READY, () -> true);
        assertThat(checks.names("livez")).containsExactly("ping");
        assertThat(checks.names("healthz")).containsExactly("ping", "kms-providers");
        assertThat(checks.names("readyz")).containsExactly("ping", "etcd-readiness", "kms-providers", "hook");
        plugins.set(true);
        assertThat(checks.ready()).as("what is not set yet").isFalse();
        assertThat(checks.set("hook", Scope.EVERYWHERE, () -> true).ready()).isTrue();
        plugins.set(false);
        assertThat(checks.ready()).isFalse();
    }
}
