package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** The store is set back to a backup while all other services keep running. */
@Tag("long")
class RestoredStoreTest {
    private static final int LOST_WRITES = 2_000;

    @TempDir
    Path home;

    @Test
    void theOtherServicesGoOnFromTheRestoredState() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "restored", "--controllers", "2", "--schedulers", "2",
                "--nodes", "2");
                KubernetesClient client = cluster.client()) {
            // In the backup, the pods wait for a node.
            cordon(client, true);
            Web.create(client, 3);
            Await.until("the pods exist", TestCluster.PATIENCE, () -> Web.pods(client).size() == 3);
            Path data = cluster.directory().resolve("data/store");
            List<Long> store = List.of(cluster.services("store").getFirst().pid());
            TestCluster.signal("STOP", store);
            copy(data, home.resolve("backup"));
            TestCluster.signal("CONT", store);

            for (int i = 0; i < LOST_WRITES; i++) {
                client.configMaps().inNamespace("default")
                        .resource(new ConfigMapBuilder().withNewMetadata().withName("lost-" + i).endMetadata().build())
                        .create();
            }
            cordon(client, false);
            Web.scale(client, 5);
            Web.awaitAvailable(client, 5);

            TestCluster.signal("STOP", store);
            Await.until("no replica is ready without a leader", TestCluster.PATIENCE, () -> cluster.services().stream()
                    .filter(service -> List.of("controller", "scheduler").contains(service.kind()))
                    .noneMatch(TestCluster.Service::ready));
            Files.move(data, home.resolve("lost"));
            Files.move(home.resolve("backup"), data);
            cluster.run("restart", "store", "--kill");

            cluster.leader("controller");
            cluster.leader("scheduler");
            assertThat(client.configMaps().inNamespace("default").withName("lost-0").get()).isNull();
            cordon(client, false);
            Web.awaitAvailable(client, 3);
            Web.scale(client, 6);
            Web.awaitAvailable(client, 6);
        }
    }

    private static void cordon(KubernetesClient client, boolean unschedulable) {
        Stream.of("node-0", "node-1").forEach(
                node -> client.nodes().withName(node).patch("{\"spec\": {\"unschedulable\": " + unschedulable + "}}"));
    }

    private static void copy(Path from, Path to) throws Exception {
        assertThat(new ProcessBuilder("cp", "-pR", from.toString(), to.toString()).inheritIO().start().waitFor())
                .isZero();
    }
}
