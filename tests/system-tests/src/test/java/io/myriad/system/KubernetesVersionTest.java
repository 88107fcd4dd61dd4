package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

class KubernetesVersionTest {
    private static final String NAME = "versioned";
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web, namespace: default}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: nginx}]}
            """;

    @TempDir
    Path home;

    @Test
    void aClusterIsUpgradedByOneMinorVersionWithItsData() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, NAME, "--nodes=2", "--kubernetes-version=1.34");
                KubernetesClient client = cluster.client()) {
            assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("34");
            assertThat(client.raw("/metrics"))
                    .containsPattern("kubernetes_build_info\\{.*git_version=\"v1\\.34\\..*minor=\"34\"");
            String uid = client.resource(DEPLOYMENT).create().getMetadata().getUid();
            assertThat(scale(client, 2).getTerminatingReplicas()).isNull();
            assertThat(refusal("1.35")).contains("restart --rolling --kubernetes-version 1.35");

            cluster.run("stop");
            assertThat(refusal("1.36")).contains("upgrade it to 1.35 first");
            assertThat(refusal("1.33")).contains("from 1.34 to 1.37");
            cluster.run("start", "--kubernetes-version=1.35");

            assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("35");
            assertThat(client.resource(DEPLOYMENT).get().getMetadata().getUid()).isEqualTo(uid);
            assertThat(scale(client, 3).getTerminatingReplicas()).isZero();
            assertThat(refusal("1.34")).contains("cannot be downgraded");
        }
    }

    @Test
    @Tag("faults")
    void aClusterThatRecordsNoVersionIgnoresItsEmulatedVersion() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, NAME, "--apiserver-flag=--emulated-version=1.36");
                KubernetesClient client = cluster.client()) {
            assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("36");
            cluster.run("stop");
            Path state = cluster.directory().resolve("cluster.yaml");
            Files.writeString(state, Files.readString(state).replaceFirst("(?m)^kubernetesVersion: .*\n", ""));

            cluster.run("start");

            assertThat(client.getKubernetesVersion().getMinor()).isEqualTo("37");
        }
    }

    /** Compose runs this command before it starts any service. */
    @Test
    void aDirectoryOfCertificatesRemembersItsVersion() throws Exception {
        assertThat(certificates("1.35").exitCode()).isZero();
        assertThat(home.resolve("pki/bootstrap-objects.jsonl")).content().contains("kubernetesVersion: v1.35.");
        assertThat(certificates("1.34").output()).contains("cannot be downgraded");
        assertThat(certificates("").output()).contains("upgrade it to 1.36 first");
        assertThat(certificates("1.36").exitCode()).isZero();

        Files.delete(home.resolve("pki/kubernetes-version"));
        assertThat(certificates("1.36").output()).contains("has Kubernetes 1.37, and cannot be downgraded");
    }

    private MyriadCommand.Result certificates(String version) throws Exception {
        return new MyriadCommand(home).call("certificates", home.resolve("pki").toString(),
                "--server=https://apiserver:6443", "--kubernetes-version=" + version);
    }

    private String refusal(String version) throws Exception {
        MyriadCommand.Result result = new MyriadCommand(home).call("start", "--name", NAME, "--kubernetes-version",
                version);
        assertThat(result.exitCode()).as(result.output()).isNotZero();
        return result.output();
    }

    private static DeploymentStatus scale(KubernetesClient client, int replicas) {
        var web = client.apps().deployments().inNamespace("default").withName("web");
        web.scale(replicas);
        Await.until("the pods are available", TestCluster.PATIENCE,
                () -> Objects.equals(replicas, web.get().getStatus().getAvailableReplicas()));
        return web.get().getStatus();
    }
}
