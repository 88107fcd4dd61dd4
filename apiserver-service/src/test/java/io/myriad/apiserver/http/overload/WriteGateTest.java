package io.myriad.apiserver.http.overload;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.flowcontrol.FlowConfiguration;
import io.myriad.apiserver.flowcontrol.FlowControl;
import io.myriad.apiserver.http.call.QueryParameters;
import io.myriad.apiserver.http.call.RequestInfo;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(30)
class WriteGateTest {
    private static final WriteOrder ORDER = new WriteOrder(List.of("node-high", "system"), List.of("workload-high"));

    private static WriteGate saturated(int cores, Duration maxWait) {
        return saturated(cores, maxWait, () -> 0);
    }

    private static WriteGate saturated(int cores, Duration maxWait, LongSupplier backlog) {
        WriteGate gate = new WriteGate(ORDER, cores, backlog, maxWait, new SimpleMeterRegistry());
        for (int i = 0; i < 8 * 200; i++) {
            gate.enter(WritePriority.HEARTBEAT, "a");
        }
        return gate;
    }

    @ParameterizedTest
    @CsvSource({"1,64,48,24", "2,128,96,48"})
    void writesStartByPriorityAsHeartbeatsComplete(int cores, int completions, int creations, int events)
            throws Exception {
        List<Integer> limits = List.of(completions, creations, events);
        WriteGate gate = saturated(cores, Duration.ofHours(1));
        List<WritePriority> order = List.of(WritePriority.COMPLETION, WritePriority.CREATION, WritePriority.EVENT);
        BlockingQueue<WritePriority> started = new LinkedBlockingQueue<>();
        for (WritePriority priority : order.reversed()) {
            Thread.startVirtualThread(() -> {
                gate.enter(priority, "a");
                started.add(priority);
            });
            Await.until("the write waits", () -> gate.waiting(priority) == 1);
        }
        int inFlight = 8 * 200;
        for (WritePriority priority : order) {
            for (; inFlight > 8 * limits.get(order.indexOf(priority)); inFlight--) {
                gate.leave(WritePriority.HEARTBEAT);
            }
            assertThat(gate.waiting(priority)).isOne();
            gate.leave(WritePriority.HEARTBEAT);
            assertThat(started.take()).isEqualTo(priority);
            inFlight += 7;
        }
    }

    @Test
    void aSingleWriteOvertakesTheBacklogOfAnotherNamespace() throws Exception {
        WriteGate gate = saturated(1, Duration.ofHours(1));
        BlockingQueue<String> started = new LinkedBlockingQueue<>();
        for (int i = 1; i <= 10; i++) {
            String namespace = i < 10 ? "busy" : "other";
            int waiting = i;
            Thread.startVirtualThread(() -> {
                gate.enter(WritePriority.CREATION, namespace);
                started.add(namespace);
            });
            Await.until("the write waits", () -> gate.waiting(WritePriority.CREATION) == waiting);
        }
        while (gate.waiting(WritePriority.CREATION) > 8) {
            gate.leave(WritePriority.HEARTBEAT);
        }
        assertThat(List.of(started.take(), started.take())).containsExactlyInAnyOrder("busy", "other");
        while (gate.waiting(WritePriority.CREATION) > 0) {
            gate.leave(WritePriority.HEARTBEAT);
        }
    }

    @Test
    void blockedWritesDelayOthersOnlyForALimitedTime() {
        WriteGate gate = saturated(2, Duration.ofMillis(1));
        gate.enter(WritePriority.EVENT, "a");
        assertThat(gate.waiting(WritePriority.EVENT)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0,1", "2,3", "100,7"})
    void writesWaitLongerWhileTheProcessorsAreBusy(int busyChecks, int expectedChecks) {
        AtomicInteger checks = new AtomicInteger();
        saturated(1, Duration.ofMillis(1), () -> checks.incrementAndGet() <= busyChecks ? WriteGate.BUSY_BACKLOG : 0)
                .enter(WritePriority.EVENT, "a");
        assertThat(checks).hasValue(expectedChecks);
    }

    @ParameterizedTest
    @CsvSource({"system:nodes,PUT,leases/n,HEARTBEAT", "system:kube-scheduler,PUT,leases/n,",
            "system:kube-scheduler,POST,pods/p/binding,COMPLETION",
            "system:nodes,PATCH,pods/p/status,COMPLETION",
            "system:nodes,DELETE,pods/p,COMPLETION", "system:kube-controller-manager,DELETE,pods/p,CREATION",
            "system:kube-controller-manager,POST,pods,CREATION", "system:nodes,POST,events,EVENT",
            "system:nodes,GET,pods,", "system:masters,POST,pods,", "somebody,PUT,leases/n,"})
    void onlyFrequentWritesOfComponentsHaveAPriority(String subject, String method, String path,
            WritePriority priority) {
        RequestInfo info = RequestInfo.of(method,
                (path.startsWith("leases") ? "/apis/coordination.k8s.io/v1" : "/api/v1") + "/namespaces/a/" + path,
                QueryParameters.NONE);
        User user = new User(subject, "", List.of(subject, "system:authenticated"), Map.of());
        FlowControl flows = new FlowControl(600, FlowConfiguration.ofNewCluster(), () -> 0, new Random(1),
                new SimpleMeterRegistry());
        assertThat(ORDER.priorityOf(info, flows.classify(info.attributes(user)).levelName())).isEqualTo(priority);
    }
}
