package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster that was made and stopped by the version of commit e4371860 starts with all that was in it. */
class ReleasedClusterTest {
    private static final String NAME = "released";
    private static final String NAMESPACE = "kept";

    @TempDir
    Path home;

    @Test
    void startsWithAllThatWasInIt() throws Exception {
        MyriadCommand myriad = new MyriadCommand(home);
        Path directory = home.resolve("myriad/clusters").resolve(NAME);
        ReleasedCluster.unpack("cluster.zip", directory);
        Path state = directory.resolve("cluster.yaml");
        Files.writeString(state,
                Files.readString(state).replaceAll("(?m)^kubeconfig: .*$",
                        "kubeconfig: '" + myriad.kubeconfig() + "'"));
        myriad.run("start", "--name", NAME);
        try (KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(myriad.run("get", "kubeconfig", "--name", NAME))).build()) {
            assertThat(client.getNamespace()).isEqualTo("default");
            Map<String, String> uids = new TreeMap<>();
            note(uids, client.apps().deployments().inNamespace(NAMESPACE).withName("web").get());
            note(uids, client.services().inNamespace(NAMESPACE).withName("web").get());
            note(uids, client.configMaps().inNamespace(NAMESPACE).withName("settings").get());
            note(uids, client.secrets().inNamespace(NAMESPACE).withName("key").get());
            note(uids, client.genericKubernetesResources("example.com/v1", "Widget").inNamespace(NAMESPACE)
                    .withName("gear").get());
            assertThat(uids).containsExactly(Map.entry("ConfigMap", "c516cf4e-8988-4e85-9d4b-be8686058048"),
                    Map.entry("Deployment", "29bb685a-e5b1-4d09-b652-5cb7b769330d"),
                    Map.entry("Secret", "975bdd7f-c1ac-453c-a3df-77927333f924"),
                    Map.entry("Service", "78f06162-3899-4560-88e3-15cc96aebb58"),
                    Map.entry("Widget", "0d39c468-a2d0-4d32-b084-a048c2712c05"));
            assertThat(client.configMaps().inNamespace(NAMESPACE).withName("settings").get().getData())
                    .isEqualTo(Map.of("colour", "blue", "text", "ünïcode ✓"));
            client.apps().deployments().inNamespace(NAMESPACE).withName("web").scale(4);
            Await.until("the Deployment has grown", TestCluster.PATIENCE, () -> Objects.equals(4,
                    client.apps().deployments().inNamespace(NAMESPACE).withName("web").get().getStatus()
                            .getAvailableReplicas()));
        } finally {
            myriad.call("delete", "cluster", "--name", NAME);
        }
        assertThat(directory).doesNotExist();
    }

    private static void note(Map<String, String> uids, HasMetadata object) {
        uids.put(object.getKind(), object.getMetadata().getUid());
    }
}
