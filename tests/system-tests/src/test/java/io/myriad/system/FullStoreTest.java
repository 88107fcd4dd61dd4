package io.myriad.system;

import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
/** A store whose quota is full accepts writes again after deletions, long before the next scheduled compaction. */
@Tag("faults")
final class FullStoreTest {
    private static final int INSUFFICIENT_STORAGE = 507;
    private static final int OBJECTS_MAX = 20_000;

    @TempDir
    private Path home;

    /** Terminating a namespace takes updates, and controllers that can renew their Lease. */
    @Test
    @Tag("ci")
    void deletingANamespaceMakesRoom() throws Exception {
        try (TestCluster cluster = create(); KubernetesClient client = cluster.client()) {
            fill(client);
            Await.until("the status names the cause", TestCluster.PATIENCE, () -> {
                fillWith(client, 1_000);
                return cluster.run("status").contains("the store is full");
            });
            client.namespaces().withName("large").delete();
            awaitRoom(cluster, client);
        }
    }

    @Test
    void withoutAReserveTheAlarmIsDisarmedAfterDeletions() throws Exception {
        try (TestCluster cluster = create("--store-flag=quota-reserve-percent=0");
                KubernetesClient client = cluster.client()) {
            fill(client);
            client.configMaps().inNamespace("large").delete();
            awaitRoom(cluster, client);
        }
    }

    private TestCluster create(String... flags) throws Exception {
        return TestCluster.create(home, "full-store", Stream.concat(Stream.of("--nodes=1",
                "--store-flag=quota-backend-bytes=12000000", "--apiserver-flag=etcd-compaction-interval=1h"),
                Stream.of(flags)).toArray(String[]::new));
    }

    private static void fill(KubernetesClient client) {
        client.resource(new NamespaceBuilder().withNewMetadata().withName("large").endMetadata().build()).create();
        fillWith(client, 400_000);
        fillWith(client, 1_000);
    }

    private static void fillWith(KubernetesClient client, int bytes) {
        assertThatThrownBy(() -> IntStream.range(0, OBJECTS_MAX).forEach(_ -> store(client, "large", bytes)))
                .isInstanceOfSatisfying(KubernetesClientException.class,
                        full -> assertThat(full.getCode()).isEqualTo(INSUFFICIENT_STORAGE));
    }

    private static void awaitRoom(TestCluster cluster, KubernetesClient client) throws Exception {
        for (int i = 0; i < 5; i++) {
            Await.until("writes resume", TestCluster.PATIENCE, () -> store(client, "default", 900_000) != null);
        }
        Web.create(client, 1);
        Web.awaitAvailable(client, 1);
        assertThat(cluster.run("status")).doesNotContain("is full");
    }

    private static ConfigMap store(KubernetesClient client, String namespace, int bytes) {
        return client
                .resource(new ConfigMapBuilder().withNewMetadata().withGenerateName("data-").withNamespace(namespace)
                        .endMetadata().addToData("data", "x".repeat(bytes)).build())
                .create();
    }
}
