package io.myriad.apiserver.config;

import java.time.Instant;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReloadMetricsTest {
    private static final String PREFIX = "apiserver_authentication_config_controller_automatic_reload";

    @Test
    void countsAndTellsWhen() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        long[] now = {100};
        ReloadMetrics metrics = ReloadMetrics.ofAuthentication(registry, () -> Instant.ofEpochSecond(now[0]), "a");
        metrics.read(true);
        metrics.read(false);
        now[0] = 200;
        metrics.read(true);

        String server = "{apiserver_id_hash=\"sha256:ca978112ca1bbdcafac231b39a23dc4da786eff8147c4e72b9807785afee48bb\"";
        assertThat(registry.scrape().lines().filter(line -> !line.startsWith("#"))).containsExactlyInAnyOrder(
                PREFIX + "s_total" + server + ",status=\"success\"} 2.0",
                PREFIX + "s_total" + server + ",status=\"failure\"} 1.0",
                PREFIX + "_last_timestamp_seconds" + server + ",status=\"success\"} 200.0",
                PREFIX + "_last_timestamp_seconds" + server + ",status=\"failure\"} 100.0");
    }
}
