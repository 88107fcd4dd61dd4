package io.myriad.metrics;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HealthMetricsTest {
    @Test
    void tellsTheLastAnswerAndCountsAll() {
        HealthMetrics metrics = new HealthMetrics();
        metrics.answered("readyz", "etcd", false);
        metrics.answered("readyz", "etcd", true);
        metrics.answered("readyz", "etcd", true);
        metrics.answered("livez", "ping", true);

        assertThat(metrics.get().lines().filter(line -> !line.startsWith("#"))).containsExactly(
                "kubernetes_healthcheck{name=\"etcd\",type=\"readyz\"} 1",
                "kubernetes_healthcheck{name=\"ping\",type=\"livez\"} 1",
                "kubernetes_healthchecks_total{name=\"etcd\",type=\"readyz\",status=\"error\"} 1",
                "kubernetes_healthchecks_total{name=\"etcd\",type=\"readyz\",status=\"success\"} 2",
                "kubernetes_healthchecks_total{name=\"ping\",type=\"livez\",status=\"success\"} 1");
    }
}
