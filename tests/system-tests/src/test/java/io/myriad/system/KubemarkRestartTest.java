package io.myriad.system;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.TestCluster.Service;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Nodes in Kubemark mode stay ready, also when all of them reconnect to an API server that was killed. The properties
 * {@code nodes} and {@code minutes} extend the test.
 */
@Tag("long")
class KubemarkRestartTest {
    private static final int NODES = Integer.getInteger("nodes", 2_000);
    private static final Duration STEADY = Duration.ofMinutes(Integer.getInteger("minutes", 1));
    /** The node lifecycle controller's grace period, and its monitoring period. */
    private static final Duration GRACE = Duration.ofSeconds(55);
    private static final double OTHER_CONNECTIONS_MAX = 50;
    private static final Pattern NODE_WATCHES = Pattern
            .compile("(?m)^apiserver_longrunning_requests\\{.*resource=\"nodes\".*} (\\S+)");

    @TempDir
    static Path home;

    @Test
    void noNodeBecomesNotReady() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "kubemark-restart", "--separate", "--nodes",
                Integer.toString(NODES), "--node-flag=--kubemark"); KubernetesClient client = cluster.client()) {
            Instant ready = Instant.now();
            Web.create(client, NODES);
            Web.awaitAvailable(client, NODES);
            Await.until("the steady state has lasted", STEADY.plus(TestCluster.PATIENCE),
                    () -> Instant.now().isAfter(ready.plus(STEADY)));
            assertReadySince(client, ready);

            Service server = cluster.services("apiserver").getFirst();
            Instant killed = Instant.now();
            TestCluster.kill(server.pid());
            cluster.awaitAnother(server);
            Instant restarted = Instant.now();
            Await.until("all nodes watch their Node again", TestCluster.PATIENCE,
                    () -> ServerFigures.sum(NODE_WATCHES, client.raw("/metrics")) >= NODES);
            System.out.printf("API server ready %d s and all nodes watching %d s after the kill%n",
                    Duration.between(killed, restarted).toSeconds(),
                    Duration.between(killed, Instant.now()).toSeconds());
            Await.until("all Leases are renewed after the grace period", TestCluster.PATIENCE,
                    () -> Instant.now().isAfter(restarted.plus(GRACE))
                            && client.leases().inNamespace("kube-node-lease").list().getItems().stream().allMatch(
                                    lease -> lease.getSpec().getRenewTime().toInstant()
                                            .isAfter(restarted.plus(GRACE))));
            assertReadySince(client, ready);
            Web.awaitAvailable(client, NODES);
            assertThat(ServerFigures.sum(KubemarkTest.CONNECTIONS, client.raw("/metrics"))).as("connections")
                    .isBetween(1.0 * NODES, NODES + OTHER_CONNECTIONS_MAX);
        }
    }

    /** A node that was NotReady for a moment has a later transition time, whether or not a watch has seen that. */
    private static void assertReadySince(KubernetesClient client, Instant start) {
        assertThat(client.nodes().list().getItems()).hasSize(NODES)
                .filteredOn(node -> !Readiness.isNodeReady(node) || readySince(node).isAfter(start))
                .extracting(node -> node.getMetadata().getName()).isEmpty();
    }

    private static Instant readySince(Node node) {
        return node.getStatus().getConditions().stream().filter(condition -> condition.getType().equals("Ready"))
                .map(condition -> Instant.parse(condition.getLastTransitionTime())).findFirst().orElseThrow();
    }
}
