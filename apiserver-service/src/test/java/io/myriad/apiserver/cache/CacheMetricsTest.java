package io.myriad.apiserver.cache;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

final class CacheMetricsTest {
    @Test
    void aRequestThatOutlivesItsCacheRegistersNoSeries() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        CacheMetrics metrics = new CacheMetrics(registry, "example.com", "widgets");
        metrics.close();
        registry.clear();

        metrics.consistentRead(false);
        assertThat(metrics.request("get", () -> "answer")).isEqualTo("answer");

        assertThat(registry.getMeters()).isEmpty();
    }
}
