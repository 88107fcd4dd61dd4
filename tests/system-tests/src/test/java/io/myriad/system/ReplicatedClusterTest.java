package io.myriad.system;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.TestCluster.Service;
import io.myriad.testing.ActuatorClient;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A cluster with several of everything, in which leaders hand over or are killed, and everything is stopped and
 * started. In order.
 */
@Tag("replicated")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReplicatedClusterTest {
    private static final int STORES = 3;
    /** How often each kind of hand-over happens; {@code -Dhandovers=2} for each replica once. */
    private static final int HAND_OVERS = Integer.getInteger("handovers", 1);

    @TempDir
    static Path home;
    private static TestCluster cluster;
    private static int replicas = 3;

    @BeforeAll
    static void create() throws Exception {
        cluster = TestCluster.create(home, "replicated-test", "--separate", "--stores", Integer.toString(STORES),
                "--apiservers", "2", "--controllers", "2", "--schedulers", "2", "--nodes", "3");
        try (KubernetesClient client = cluster.client()) {
            Web.create(client, replicas);
            Web.awaitAvailable(client, replicas);
        }
    }

    @AfterAll
    static void delete() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(0)
    void theActuatorsHaveEveryMetricOfTheDashboardsAndRules() throws Exception {
        Map<String, ActuatorClient> ports = cluster.services().stream()
                .collect(Collectors.toMap(Service::name, Service::actuator));
        // These appear at their first use; OperationsTest provokes it.
        Set<String> unused = Set.of("apiserver_requested_deprecated_apis", "scheduler_unschedulable_pods",
                "apiserver_flowcontrol_rejected_requests_total", "aggregator_unavailable_apiservice");
        Await.until("every metric of the dashboards and rules", () -> {
            Set<String> missing = ScrapedPages.missing(ports, unused);
            if (!missing.isEmpty()) {
                throw new IllegalStateException("there is no " + missing);
            }
            return true;
        });
    }

    @Test
    @Order(1)
    @Tag("ci")
    void leadersHandOver() throws Exception {
        for (int i = 1; i <= HAND_OVERS; i++) {
            HandOver.planned(cluster, "planned-" + i);
        }
    }

    @Test
    @Order(2)
    void leadersThatAreKilledAreReplaced() throws Exception {
        for (int i = 1; i <= HAND_OVERS; i++) {
            HandOver.crash(cluster, "killed-" + i);
            aChangeIsCarriedOut();
        }
    }

    /** The Deployment gets one pod more. */
    private static void aChangeIsCarriedOut() {
        try (KubernetesClient client = cluster.client()) {
            Web.scale(client, ++replicas);
            Web.awaitAvailable(client, replicas);
        }
    }

    @Test
    @Order(3)
    void stoppedAndStartedEveryObjectIsThere() throws Exception {
        Inventory before;
        try (KubernetesClient client = cluster.client()) {
            before = Inventory.ofQuiet(client);
        }
        assertThat(before.objects()).containsKey("/apis/apps/v1/deployments default/web");
        cluster.run("stop");
        cluster.awaitNoProcess();
        cluster.run("start");
        for (String server : cluster.serverUrls()) {
            try (KubernetesClient client = cluster.client(server)) {
                before.assertKeptIn(Inventory.of(client));
            }
        }
        aChangeIsCarriedOut();
    }

    @Test
    @Order(4)
    void deletedAfterTheDeathOfItsSupervisorItLeavesNothing() throws Exception {
        TestCluster.kill(cluster.supervisor());
        assertThat(cluster.services()).allMatch(Service::ready);
        cluster.run("delete", "cluster");
        cluster.awaitNoProcess();
        assertThat(cluster.directory()).doesNotExist();
    }
}
