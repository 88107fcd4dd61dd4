package io.myriad.dashboard.feed;

import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.dashboard.cluster.ClusterFixture;
import io.myriad.dashboard.cluster.Rows;
import io.myriad.dashboard.cluster.WorkloadRow;
import io.myriad.dashboard.cluster.WorkloadState.Health;

import static io.myriad.dashboard.cluster.ClusterFixture.OOM;
import static io.myriad.dashboard.cluster.ClusterFixture.READY;
import static io.myriad.dashboard.cluster.ClusterFixture.ownedBy;
import static org.assertj.core.api.Assertions.assertThat;

class SearchTest {
    private final ClusterFixture cluster = new ClusterFixture();

    @BeforeEach
    void fill() {
        cluster.workload("StatefulSet", "web", "", "replicas: 1", "replicas: 1, updatedReplicas: 1");
        cluster.pod(ownedBy("StatefulSet"), "nodeName: up", OOM);
        cluster.pod("labels: {app: bare}", "nodeName: up", READY);
        cluster.pod(ownedBy("Database"), "nodeName: lost", "phase: Running");
    }

    private Search search(String text, String namespace) {
        return Search.of(new Feed.Query("zone", text, namespace), cluster.overview(), cluster.pods());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',               '',    pod-2 web pod-1, ''
            '',               shop,  pod-2 web pod-1, lost up
            '',               other, '',              ''
            pod-1,            '',    pod-1,           up
            app=bare,         shop,  pod-1,           up
            CrashLoopBackOff, '',    web,             up
            CrashLoopBackOff, other, '',              ''
            oom,              '',    web,             up
            not ready,        '',    pod-2 web,       lost up
            database/web,     '',    pod-2,           lost
            healthy,          '',    pod-1,           ''
            """)
    void findsWorkloadsAndNodes(String text, String namespace, String workloads, String nodes) {
        Search search = search(text, namespace);

        assertThat(
                search.workloads().rows().stream().map(row -> row.workload().name()).collect(Collectors.joining(" ")))
                .isEqualTo(workloads);
        assertThat(String.join(" ", new TreeSet<>(search.nodes()))).isEqualTo(nodes);
    }

    @Test
    void healthyPodsWithoutAWorkloadAreCountedBeyondTheListedOnes() {
        for (int added = 1; added < 200; added++) {
            cluster.pod("", "nodeName: up", READY);
        }

        assertThat(cluster.overview().summary().workloads()).isEqualTo(Map.of(Health.HEALTHY, 200L, Health.DOWN, 2L));
        Rows<WorkloadRow> all = search("", "").workloads();
        assertThat(all.total()).isEqualTo(202);
        assertThat(all.rows()).hasSize(Rows.ROWS_MAX);
        assertThat(search("pod-", "").workloads()).isEqualTo(all);
    }
}
