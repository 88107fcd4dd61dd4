package io.myriad.apiserver.flowcontrol;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.authentication.User;
import io.myriad.apiserver.authorization.Authorizer.Attributes;

import static org.assertj.core.api.Assertions.assertThat;

/** The tables look like those of the real server v1.37.2. */
class FlowTablesTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.6Z");

    private long now = 1_000_000_000;
    private final FlowControl control = new FlowControl(600, FlowConfiguration.ofNewCluster(), () -> now, new Random(1),
            new SimpleMeterRegistry());

    private void send(String user, String group, String path, String resource) {
        Attributes request = new Attributes(new User(user, "", List.of(group), Map.of()), "get",
                resource.isEmpty() ? "" : "default", "", resource.isEmpty() ? "" : "v1", resource, "",
                resource.isEmpty() ? "" : "web", path, "");
        control.classify(request).acquire(request, 1);
    }

    @Test
    void levels() {
        send("admin", "system:masters", "/version", "");
        assertThat(control.levelTable()).startsWith("""
                PriorityLevelName, ActiveQueues, IsIdle, IsQuiescing, WaitingRequests, ExecutingRequests, \
                DispatchedRequests, RejectedRequests, TimedoutRequests, CancelledRequests
                catch-all,         0,            true,   false,       0,               0,                 \
                0,                  0,                0,                0
                exempt,            0,            false,  false,       0,               1,                 \
                1,                  0,                0,                0
                """).hasLineCount(9);
    }

    @Test
    void queues() {
        assertThat(control.queueTable()).startsWith("""
                PriorityLevelName, Index,  PendingRequests, ExecutingRequests, SeatsInUse, NextDispatchR, \
                InitialSeatsSum, MaxSeatsSum, TotalWorkSum
                global-default,    0,      0,               0,                 0,          0.00000000ss,  \
                0,               0,           0.00000000ss
                """).hasLineCount(1 + 128 + 16 + 64 + 64 + 128 + 128);
    }

    @Test
    void requests() {
        send("admin", "system:masters", "/version", "");
        now += 100_000_000;
        assertThat(control.requestTable(NOW, false)).isEqualTo(
                """
                        PriorityLevelName, FlowSchemaName, QueueIndex, RequestIndexInQueue, FlowDistingsher, ArriveTime,             \
                        InitialSeats, FinalSeats, AdditionalLatency, StartTime
                        exempt,            exempt,         -1,         -1,                  ,                2026-01-02T03:04:05.5Z, \
                        1,            0,          0s,                2026-01-02T03:04:05.5Z
                        """);
        send("jane", "system:authenticated", "", "pods");
        assertThat(control.requestTable(NOW, true).lines().toList()).last().asString()
                .startsWith("global-default,    global-default, ").contains(" jane, ")
                .endsWith(
                        "jane,     get,    /api/v1/namespaces/default/pods/web, default,   web,    v1,         pods,     ");
    }
}
