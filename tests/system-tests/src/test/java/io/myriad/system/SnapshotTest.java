package io.myriad.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** {@code snapshot}, {@code create cluster --from-snapshot} and {@code debug collect} with local clusters. */
@Tag("faults")
final class SnapshotTest {
    private static final String ENCRYPTION_KEY = "c2VjcmV0LWtleS1vZi10aGlydHktdHdvLWJ5dGVzISE=";
    private static final String ENCRYPTION = """
            apiVersion: apiserver.config.k8s.io/v1
            kind: EncryptionConfiguration
            resources:
            - resources: [secrets]
              providers: [{aescbc: {keys: [{name: one, secret: "%s"}]}}]
            """.formatted(ENCRYPTION_KEY);

    /** It would reject all new pods if it were called. */
    private static final String DEAD_WEBHOOK = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: dead}
            webhooks:
            - name: dead.example.com
              clientConfig: {service: {namespace: default, name: missing}}
              rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
              sideEffects: None
              admissionReviewVersions: [v1]
            """;

    @TempDir
    Path home;

    @Test
    void restoresWhileServicesAndInformersRunAndClonesBesideTheOriginal() throws Exception {
        Files.writeString(home.resolve("encryption.yaml"), ENCRYPTION);
        MyriadCommand myriad = new MyriadCommand(home);
        try (TestCluster cluster = TestCluster.create(home, "one", "--nodes", "2", "--apiserver-flag",
                "encryption-provider-config=encryption.yaml");
                KubernetesClient client = cluster.client();
                SharedIndexInformer<ConfigMap> informer = client.configMaps().inNamespace("default").inform()) {
            Web.create(client, 3);
            Web.awaitAvailable(client, 3);
            client.resource(new SecretBuilder().withNewMetadata().withName("key").endMetadata()
                    .addToStringData("key", "hunter2").build()).create();
            createConfigMap(client, "saved");
            cluster.run("snapshot", "save", "one.zip", "--include-encryption-keys");
            cluster.run("snapshot", "save", "without-keys.zip");
            assertThat(contents(home.resolve("without-keys.zip"))).doesNotContain(ENCRYPTION_KEY, "hunter2");
            assertThat(myriad.call("create", "cluster", "--from-snapshot", "without-keys.zip").output())
                    .contains("nothing was changed", "secrets/default/key");
            client.configMaps().withName("saved").delete();
            createConfigMap(client, "later");
            Web.scale(client, 5);
            Web.awaitAvailable(client, 5);

            byte[] damaged = Files.readAllBytes(home.resolve("one.zip"));
            damaged[damaged.length / 2] ^= 1;
            Files.write(home.resolve("damaged.zip"), damaged);
            assertThat(myriad.call("snapshot", "restore", "damaged.zip", "--name", "one").exitCode()).isOne();
            assertThat(client.configMaps().withName("later").get()).isNotNull();
            assertThat(cluster.directory().resolve("data/store/restore")).doesNotExist();

            List<TestCluster.Service> before = cluster.services();
            cluster.run("snapshot", "restore", "one.zip");
            assertThat(cluster.services()).as("the same processes are ready").isEqualTo(before);
            Await.until("the informer has the restored objects", TestCluster.PATIENCE,
                    () -> informer.getStore().getByKey("default/saved") != null
                            && informer.getStore().getByKey("default/later") == null);
            Web.awaitAvailable(client, 3);
            Web.scale(client, 6);
            Web.awaitAvailable(client, 6);

            cluster.run("debug", "collect", "debug.zip");
            assertThat(contents(home.resolve("debug.zip")))
                    .contains("versions.txt", "logs/all-in-one.log", "apiserver_request_total",
                            "java.lang.Thread.State")
                    .doesNotContain("errors.txt", "hunter2", ENCRYPTION_KEY, "PRIVATE KEY");

            assertClone(myriad);
            assertThat(Web.replicas(client)).as("the original").isEqualTo(6);
        }
    }

    private static void assertClone(MyriadCommand myriad) throws Exception {
        myriad.run("create", "cluster", "--from-snapshot", "one.zip");
        try (KubernetesClient clone = client(myriad, "one-clone")) {
            assertThat(clone.secrets().withName("key").get().getData()).containsEntry("key", "aHVudGVyMg==");
            clone.resource(DEAD_WEBHOOK).create();
            Web.scale(clone, 4);
            Web.awaitAvailable(clone, 4);
            assertThat(clone.pods().resource(Web.pods(clone).getFirst()).getLog()).isNotEmpty();
            assertThat(clone.getConfiguration().getCaCertData())
                    .isNotEqualTo(
                            Config.fromKubeconfig(myriad.run("get", "kubeconfig", "--name", "one")).getCaCertData());
        } finally {
            myriad.call("delete", "cluster", "--name", "one-clone");
        }
    }

    /** The snapshot was written by version 0.3.0, of a cluster with the Deployment web of two replicas. */
    @Test
    void aNewClusterOfThreeMembersTakesTheDataAndKeysOfAReleasedSnapshot() throws Exception {
        try (InputStream released = SnapshotTest.class.getResourceAsStream("/released/snapshot.zip")) {
            Files.copy(released, home.resolve("released.zip"));
        }
        MyriadCommand myriad = new MyriadCommand(home);
        assertThat(myriad.run("snapshot", "status", "released.zip", "--output", "json"))
                .contains("\"version\": \"0.3.0\"");
        try (TestCluster cluster = TestCluster.create(home, "new", "--nodes", "2", "--stores", "3")) {
            Path replacedKey = Files.copy(cluster.directory().resolve("pki/ca.key"), home.resolve("replaced.key"));
            assertThat(cluster.run("snapshot", "restore", "released.zip")).contains("keeps its own keys");
            assertThat(cluster.directory().resolve("pki/ca.key")).hasSameBinaryContentAs(replacedKey);
            assertThat(cluster.run("snapshot", "restore", "released.zip", "--restore-credentials"))
                    .contains("has the snapshot's keys");
            try (Stream<Path> saved = Files.list(home.resolve("myriad/replaced-keys"))) {
                assertThat(saved).singleElement().satisfies(
                        keys -> assertThat(keys.resolve("ca.key")).hasSameBinaryContentAs(replacedKey));
            }

            assertThat(cluster.status().path("deaths").findValuesAsString("failure")).containsOnly("false");
            try (KubernetesClient client = cluster.client();
                    ZipFile snapshot = new ZipFile(home.resolve("released.zip").toFile())) {
                assertThat(cluster.directory().resolve("pki/sa.key"))
                        .hasBinaryContent(snapshot.getInputStream(snapshot.getEntry("pki/sa.key")).readAllBytes());
                assertThat(Web.replicas(client)).isEqualTo(2);
                Web.scale(client, 3);
                Web.awaitAvailable(client, 3);
            }
        }
    }

    private static KubernetesClient client(MyriadCommand myriad, String name) throws Exception {
        return new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(myriad.run("get", "kubeconfig", "--name", name))).build();
    }

    private static void createConfigMap(KubernetesClient client, String name) {
        client.resource(new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build()).create();
    }

    /** Returns the names and contents of all files of an archive. */
    private static String contents(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                text.append(entry.getName()).append('\n')
                        .append(new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return text.toString();
    }
}
