package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(30)
class WriteGateTest {
    private static WriteGate saturated(Duration maxWait) {
        WriteGate gate = new WriteGate(maxWait, new SimpleMeterRegistry());
        for (int i = 0; i < 200; i++) {
            gate.enter(WritePriority.HEARTBEAT);
        }
        return gate;
    }

    @Test
    void writesStartByPriorityAsHeartbeatsComplete() throws Exception {
        WriteGate gate = saturated(Duration.ofHours(1));
        List<WritePriority> order = List.of(WritePriority.COMPLETION, WritePriority.CREATION, WritePriority.EVENT);
        BlockingQueue<WritePriority> started = new LinkedBlockingQueue<>();
        for (WritePriority priority : order.reversed()) {
            Thread.startVirtualThread(() -> {
                gate.enter(priority);
                started.add(priority);
            });
            Await.until("the write waits", () -> gate.waiting(priority) == 1);
        }
        int inFlight = 200;
        for (WritePriority priority : order) {
            for (; inFlight > priority.inFlightLimit(); inFlight--) {
                gate.leave();
            }
            assertThat(gate.waiting(priority)).isOne();
            gate.leave();
            assertThat(started.take()).isEqualTo(priority);
        }
    }

    @Test
    void blockedWritesDelayOthersOnlyForALimitedTime() {
        WriteGate gate = saturated(Duration.ofMillis(1));
        gate.enter(WritePriority.EVENT);
        assertThat(gate.waiting(WritePriority.EVENT)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"system:nodes,PUT,leases/n,HEARTBEAT", "system:kube-scheduler,PUT,leases/n,",
            "system:kube-scheduler,POST,pods/p/binding,COMPLETION",
            "myriad:hollow-nodes,PATCH,pods/p/status,COMPLETION",
            "system:nodes,DELETE,pods/p,COMPLETION", "system:kube-controller-manager,DELETE,pods/p,CREATION",
            "system:kube-controller-manager,POST,pods,CREATION", "system:nodes,POST,events,EVENT",
            "system:nodes,GET,pods,", "system:masters,POST,pods,", "somebody,PUT,leases/n,"})
    void onlyFrequentWritesOfComponentsHaveAPriority(String subject, String method, String path,
            WritePriority priority) {
        RequestInfo info = RequestInfo.of(method, "/api/v1/namespaces/a/" + path, QueryParameters.NONE);
        assertThat(WritePriority.of(info, new User(subject, "", List.of(subject), Map.of()))).isEqualTo(priority);
    }
}
