package io.myriad.dashboard.cluster;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.analysis.ClusterSnapshot;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.control.client.ApiObject;
import io.myriad.control.informer.ObjectKey;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class AggregationTest {
    private static final String READY = "phase: Running, conditions: [{type: Ready, status: 'True'}]";
    private static final List<String> STATUSES = List.of(READY, "phase: Pending", "phase: Running", "phase: Succeeded",
            "phase: Failed");

    private static ApiObject object(String yaml) {
        return ApiObject.of(YamlReader.read(yaml.getBytes(UTF_8)));
    }

    private static PodState pod(String name, String node, int millicores, String status) {
        return PodState.of(object("""
                {apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: shop}, status: {%s},
                 spec: {nodeName: '%s', containers: [{resources: {requests: {cpu: %sm}}}]}}""".formatted(name, status,
                node, millicores)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void runningTotalsEqualARecount(int seed) {
        Random random = new Random(seed);
        PodTotals totals = new PodTotals();
        Map<ObjectKey, PodState> pods = new HashMap<>();
        for (int step = 0; step < 300; step++) {
            PodState pod = pod("p" + random.nextInt(20), "node-" + random.nextInt(8), random.nextInt(500),
                    STATUSES.get(random.nextInt(STATUSES.size())));
            ObjectKey key = pod.info().key();
            PodState before = pods.put(key, pod);
            if (before == null) {
                totals.added(key, pod, false);
            } else if (random.nextBoolean()) {
                totals.updated(key, before, pod);
            } else {
                pods.remove(key);
                totals.deleted(key, before);
            }

            Map<String, Usage> byNode = new HashMap<>();
            ClusterSnapshot.of(pods.values().stream().map(PodState::info).toList(), List.of(), List.of())
                    .requestsByNode(_ -> true)
                    .forEach((node, requests) -> byNode.put(node, Usage.of(requests)));
            PodTotals.Snapshot snapshot = totals.snapshot();
            assertThat(snapshot.byNode()).isEqualTo(byNode);
            assertThat(snapshot.counts())
                    .isEqualTo(pods.values().stream().collect(Collectors.toMap(PodState::group, _ -> 1, Integer::sum)));
            assertThat(snapshot.unhealthy())
                    .hasSameElementsAs(pods.values().stream().filter(one -> !one.isHealthy()).toList());
        }
    }

    @Test
    void theFlowCountsEachStepOnceAndIgnoresTheInitialList() {
        AtomicLong millis = new AtomicLong();
        PodFlow flow = new PodFlow(() -> Instant.ofEpochMilli(millis.get()));
        List<PodState> steps = List.of(pod("a", "", 1, "phase: Pending"), pod("a", "node", 1, "phase: Pending"),
                pod("a", "node", 1, "phase: Running"), pod("a", "node", 1, READY));
        ObjectKey key = steps.getFirst().info().key();
        flow.added(ObjectKey.of("old"), steps.getLast(), true);
        flow.added(key, steps.getFirst(), false);
        for (int step = 1; step < steps.size(); step++) {
            millis.addAndGet(250);
            flow.updated(key, steps.get(step - 1), steps.get(step));
        }
        millis.set(1_000);
        flow.sample();
        flow.deleted(key, steps.getLast());
        millis.set(3_000);
        flow.sample();

        assertThat(flow.after(0)).containsExactly(new PodFlow.Point(1_000, 1, 1, 1, 0, 0.5f, 0.5f),
                new PodFlow.Point(3_000, 0, 0, 0, 0.5f, null, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Deployment  | replicas: 3    | readyReplicas: 3, updatedReplicas: 3                     | HEALTHY
            Deployment  | replicas: 3    | readyReplicas: 2, updatedReplicas: 3                     | DEGRADED
            Deployment  | replicas: 3    | updatedReplicas: 3                                       | DOWN
            Deployment  | replicas: 3    | conditions: [{type: Progressing, status: "False"}]       | FAILED
            Deployment  | replicas: 0    | replicas: 0                                              | IDLE
            StatefulSet | replicas: 3    | readyReplicas: 3, updatedReplicas: 1                     | ROLLING_OUT
            DaemonSet   | template: {}   | desiredNumberScheduled: 2, numberReady: 1, updatedNumberScheduled: 2 | DEGRADED
            Job         | parallelism: 2 | active: 2, ready: 2                                      | HEALTHY
            Job         | parallelism: 2 | conditions: [{type: Complete, status: "True"}]           | COMPLETE
            """)
    void theHealthOfWorkloads(String kind, String spec, String status, WorkloadState.Health health) {
        ClusterFixture cluster = new ClusterFixture();
        cluster.workload(kind, "a", "", spec, status);

        assertThat(cluster.overview().workloads().getFirst().health()).isEqualTo(health);
    }
}
