package io.myriad.bench;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;

import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

/** Latencies, requests and what servers say about themselves. */
final class MeasuringTest {
    @Test
    void summarizesLatenciesSinceTheWarmUp() {
        Latencies latencies = new Latencies();
        latencies.add(TimeUnit.SECONDS.toNanos(9));
        latencies.reset();
        for (int i = 1; i <= 100; i++) {
            latencies.add(TimeUnit.MILLISECONDS.toNanos(i));
        }

        assertThat(latencies.count()).isEqualTo(100);
        assertThat(latencies.millis(50)).isCloseTo(50, within(0.1));
        assertThat(latencies.millis(99)).isCloseTo(99, within(0.1));
        assertThat(latencies.millis(100)).isCloseTo(100, within(0.1));
    }

    @Test
    void countsRequestsThatFail() throws InterruptedException {
        Requests requests = new Requests(1);
        requests.send(() -> CompletableFuture.failedFuture(new IllegalStateException("too busy")));
        assertThatThrownBy(() -> requests.figures("write", ServiceLevel.WRITE)).isInstanceOf(UserError.class)
                .hasMessage("write failed: too busy");

        requests.send(() -> CompletableFuture.completedFuture(""));
        requests.close();
        assertThat(requests.figures("write", ServiceLevel.WRITE)).extracting(Figure::name, Figure::isMet)
                .contains(tuple("write, failed (too busy)", false));
    }

    @Test
    void readsWhatAProcessUses() {
        assertThat(ServerUsage.parse("""
                # TYPE process_cpu_seconds_total counter
                process_cpu_seconds_total 12.5
                process_resident_memory_bytes 1.048576e+08
                process_open_fds 40
                apiserver_storage_size_bytes{storage_cluster_id="etcd-0"} 1000
                apiserver_storage_size_bytes{storage_cluster_id="etcd-1"} 500
                """)).hasValue(new ServerUsage(12.5, 104_857_600, 40, 1500));
        assertThat(ServerUsage.parse("other 1\n")).isEmpty();
    }
}
