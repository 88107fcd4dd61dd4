package io.myriad.system;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The jobs of {@code docs/operations.md} that {@code YearTest} leaves out, on a local cluster. */
@Tag("faults")
final class MaintenanceTest {
    private static final String NAME = "maintained";

    @TempDir
    Path home;

    @Test
    void aNewAdministratorReplacesTheOldOneButNotTheEmergencyCredential() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, NAME, "--nodes=1");
                KubernetesClient leaked = client(cluster.run("get", "kubeconfig"));
                KubernetesClient emergency = emergencyClient(cluster)) {
            assertThat(leaked.nodes().list().getItems()).hasSize(1);

            cluster.run("rotate", "admin");

            assertThatExceptionOfType(KubernetesClientException.class).isThrownBy(() -> leaked.nodes().list())
                    .extracting(KubernetesClientException::getCode).isEqualTo(HttpURLConnection.HTTP_FORBIDDEN);
            assertThat(emergency.nodes().list().getItems()).hasSize(1);
            try (KubernetesClient renewed = client(cluster.run("get", "kubeconfig"))) {
                assertThat(renewed.nodes().list().getItems()).hasSize(1);
            }
        }
    }

    @Test
    void anExistingAuthorityBecomesThatOfNewCertificatesAndOfARunningCluster() throws Exception {
        MyriadCommand myriad = new MyriadCommand(home);
        myriad.run("certificates", home.resolve("company").toString(), "--server=https://apiserver:6443");
        Path authority = home.resolve("company/ca.crt");
        String certificate = "--ca-certificate=" + authority;
        String key = "--ca-key=" + home.resolve("company/ca.key");

        myriad.run("certificates", home.resolve("chart").toString(), "--server=https://apiserver:6443", certificate,
                key);
        assertThat(home.resolve("chart/ca.crt")).hasSameTextualContentAs(authority);

        try (TestCluster cluster = TestCluster.create(home, NAME, "--nodes=1")) {
            cluster.run("rotate", "ca", certificate, key);
            cluster.run("rotate", "ca", "--finish", "--force");
            try (KubernetesClient client = client(cluster.run("get", "kubeconfig"))) {
                assertThat(Base64.getDecoder().decode(client.getConfiguration().getCaCertData()))
                        .isEqualTo(Files.readAllBytes(authority));
                assertThat(client.nodes().list().getItems()).hasSize(1);
            }
        }
    }

    @Test
    void aSingleProcessBecomesReplicatedAndThenGetsTheNextVersion() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, NAME, "--nodes=1", "--kubernetes-version=1.36");
                KubernetesClient client = client(cluster.run("get", "kubeconfig"))) {
            String uid = client.resource(new ConfigMapBuilder().withNewMetadata().withNamespace("default")
                    .withName("kept").endMetadata().build()).create().getMetadata().getUid();

            cluster.run("scale", "cluster", "--stores=3", "--apiservers=2");
            assertThat(cluster.run("restart", "--rolling", "--kubernetes-version=1.37")).contains("store-3",
                    "apiserver-2");

            assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("37");
            assertThat(client.configMaps().inNamespace("default").withName("kept").get().getMetadata().getUid())
                    .isEqualTo(uid);
        }
    }

    private static KubernetesClient emergencyClient(TestCluster cluster) throws IOException {
        Config config = Config.fromKubeconfig(Files.readString(cluster.directory().resolve("pki/super-admin.conf")));
        // fabric8 takes each key in PKCS #8 for an RSA key.
        config.setClientKeyAlgo("EC");
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private static KubernetesClient client(String kubeconfig) {
        return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build();
    }
}
