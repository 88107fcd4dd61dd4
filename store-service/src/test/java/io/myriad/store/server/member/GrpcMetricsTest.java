package io.myriad.store.server.member;

import java.lang.management.ManagementFactory;

import com.sun.management.ThreadMXBean;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.metrics.MetricsText;
import io.myriad.store.grpc.CallTimer;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

final class GrpcMetricsTest {
    private static final String PUT = "etcdserverpb.KV/Put";
    private static final int CALLS = 100_000;

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final GrpcMetrics metrics = new GrpcMetrics(registry);
    private final Metadata headers = new Metadata();

    private void put(long nanos) {
        ServerStreamTracer tracer = metrics.newServerStreamTracer(PUT, headers);
        tracer.inboundMessage(0);
        tracer.outboundMessage(0);
        tracer.streamClosed(Status.OK);
        ((CallTimer) tracer).callTook(nanos);
    }

    @Test
    void handlingTimesHaveTheBucketsOfEtcd() {
        put(30_000_000);
        assertThat(new MetricsText(registry::scrape).get().lines()
                .filter(line -> line.startsWith("grpc_server_handling_seconds_bucket{grpc_method=\"Put\","
                        + "grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\","))
                .map(line -> line.replaceAll(".*le=\"(.*)\"}", "$1"))).containsExactly("0.005 0", "0.01 0", "0.025 0",
                        "0.05 1", "0.1 1", "0.25 1", "0.5 1", "1 1", "2.5 1", "5 1", "10 1", "+Inf 1");
    }

    @Test
    void callsWithinTheProcessAreTimedToo() {
        metrics.inProcess().newServerStreamTracer(PUT, headers).streamClosed(Status.OK);
        assertThat(registry.get("grpc_server_handling_seconds").timer().count()).isOne();
        assertThat(registry.get("grpc_server_handled_total").counter().count()).isOne();
    }

    @Test
    void aCallAllocatesNothingOnceItIsCompiled() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Await.until("less than a byte is allocated per call", () -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < CALLS; i++) {
                put(i);
            }
            return threads.getCurrentThreadAllocatedBytes() - before < CALLS;
        });
    }
}
