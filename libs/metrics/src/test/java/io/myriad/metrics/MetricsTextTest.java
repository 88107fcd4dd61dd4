package io.myriad.metrics;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MetricsTextTest {
    @Test
    void writesBoundsAsGoDoes() {
        String text = new MetricsText(() -> """
                a_bucket{le="1.0"} 1
                a_bucket{le="0.005"} 1
                a_bucket{le="10.0",verb="1.0"} 1
                a_bucket{verb="1.0",le="1.0E-4"} 1
                a_bucket{le="9.999999999999999E-6"} 1
                a_bucket{le="1.0E-9"} 1
                a_bucket{le="131072.0"} 1
                a_bucket{le="2592000.0"} 1
                a_bucket{le="1.0E9"} 1
                a_bucket{le="+Inf"} 1
                a{quantile="0.5"} 1
                a{b="c",quantile="1.0"} 1
                a{role="1.0",title="le=",subquantile="1.0"} 1
                """).get();

        assertThat(text).startsWith("""
                a_bucket{le="1"} 1
                a_bucket{le="0.005"} 1
                a_bucket{le="10",verb="1.0"} 1
                a_bucket{verb="1.0",le="0.0001"} 1
                a_bucket{le="9.999999999999999e-06"} 1
                a_bucket{le="0"} 1
                a_bucket{le="131072"} 1
                a_bucket{le="2.592e+06"} 1
                a_bucket{le="1e+09"} 1
                a_bucket{le="+Inf"} 1
                a{quantile="0.5"} 1
                a{b="c",quantile="1"} 1
                a{role="1.0",title="le=",subquantile="1.0"} 1
                """);
    }

    @Test
    void leavesTheNamesOfOlderCountersAlone() {
        assertThat(new MetricsText(() -> """
                # TYPE a_rejection_count_total counter
                a_rejection_count_total{a="b"} 1.0
                """).get()).startsWith("""
                # TYPE a_rejection_count counter
                a_rejection_count{a="b"} 1.0
                """);
    }

    @Test
    void aCounterMayHaveTheNameOfAGauge() {
        assertThat(new MetricsText(() -> """
                # TYPE a_server gauge
                a_server 2.0
                # TYPE a_server_counted_total counter
                a_server_counted_total 1.0
                """).get()).startsWith("""
                # TYPE a_server gauge
                a_server 2.0
                # TYPE a_server_total counter
                a_server_total 1.0
                """);
    }

    @Test
    void platformsHaveTheNamesOfGo() {
        assertThat(BuildInfo.platform("Mac OS X", "aarch64")).isEqualTo("darwin/arm64");
        assertThat(BuildInfo.platform("Linux", "x86_64")).isEqualTo("linux/amd64");
    }

    @Test
    void readsMemory() {
        assertThat(ProcessMetrics.kibibytes("Name:\tjava\nVmRSS:\t   12 kB\n", "VmRSS:")).isEqualTo(12 * 1024);
    }
}
