package io.myriad.starter;

import java.nio.charset.StandardCharsets;
import java.util.Set;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusOutputFormat;
import org.springframework.boot.micrometer.metrics.autoconfigure.export.prometheus.PrometheusScrapeEndpoint;

import io.myriad.metrics.BuildInfo;
import io.myriad.metrics.MetricsText;

import static org.assertj.core.api.Assertions.assertThat;

final class UpstreamNamesTest {
    private final UpstreamNames page = new UpstreamNames(new PrometheusRegistry());
    private final PrometheusMeterRegistry meters = new ServiceConfiguration().prometheusMeterRegistry(page);

    UpstreamNamesTest() throws Exception {
        new ServiceConfiguration()
                .processMetrics(meters, new StaticListableBeanFactory().getBeanProvider(BuildInfo.class))
                .afterPropertiesSet();
        Gauge.builder("etcd_debugging_mvcc_keys_total", () -> 7).register(meters);
        Gauge.builder("aggregator_unavailable_apiservice", () -> 1).tag("name", "a").register(meters);
        meters.counter("aggregator_unavailable_apiservice" + MetricsText.COUNTED, "name", "a").increment(2);
        meters.counter("apiserver_admission_webhook_fail_open_count").increment(3);
    }

    private String actuator(PrometheusOutputFormat format, Set<String> names) {
        return new String(new PrometheusScrapeEndpoint(page, null).scrape(format, names).getBody(),
                StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONTENT_TYPE_004", "CONTENT_TYPE_OPENMETRICS_100"})
    void theActuatorHasUpstreamsNamesBesideMicrometers(PrometheusOutputFormat format) {
        assertThat(actuator(format, null)).contains("\netcd_debugging_mvcc_keys_total 7.0\n",
                "\netcd_debugging_mvcc_keys 7.0\n", "\naggregator_unavailable_apiservice{name=\"a\"} 1.0\n",
                "\naggregator_unavailable_apiservice_total{name=\"a\"} 2.0\n",
                "\napiserver_admission_webhook_fail_open_count 3.0\n",
                "\napiserver_admission_webhook_fail_open_count_total 3.0\n", "\nprocess_cpu_seconds_total ",
                "\nkubernetes_build_info{");
    }

    @Test
    void aScrapeCanAskForSomeNames() {
        assertThat(actuator(PrometheusOutputFormat.CONTENT_TYPE_004, Set.of("etcd_debugging_mvcc_keys_total")))
                .contains("\netcd_debugging_mvcc_keys_total 7.0\n").doesNotContain("process_");
    }

    @Test
    void theUpstreamPageHasEachMetricOnce() {
        assertThat(new MetricsText(meters::scrape).get())
                .containsOnlyOnce("\naggregator_unavailable_apiservice_total{")
                .containsOnlyOnce("\napiserver_admission_webhook_fail_open_count ")
                .containsPattern("(?m)^kubernetes_build_info\\{.*git_version=\"v1.*go_version=\"\",major=\"1\",.*} 1$")
                .containsPattern("(?m)^process_cpu_seconds_total [0-9.E]+$")
                .containsPattern("(?m)^myriad_heap_limit_bytes [1-9][0-9.E]+$");
    }
}
