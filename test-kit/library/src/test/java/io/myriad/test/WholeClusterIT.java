package io.myriad.test;

import java.io.OutputStream;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.myriad.test.Fixtures.await;
import static org.assertj.core.api.Assertions.assertThat;

@MyriadTest(nodes = 2, nodePools = "classpath:pools.yaml")
class WholeClusterIT {
    KubernetesClient client;
    MyriadNamespace namespace;

    private PodResource database() {
        namespace.apply("classpath:database.yaml");
        return client.pods().withName("db-0");
    }

    @Test
    void runsPodsWithVolumesLogsAndExec() {
        PodResource pod = database();
        await().until(pod::isReady);
        assertThat(client.persistentVolumeClaims().withName("data-db-0").get().getStatus().getPhase())
                .isEqualTo("Bound");
        assertThat(pod.getLog()).contains("accepting connections");
        try (ExecWatch exec = pod.writingOutput(OutputStream.nullOutputStream()).exec("sh", "-c", "exit 7")) {
            assertThat(exec.exitCode()).succeedsWithin(Fixtures.LIMIT).isEqualTo(7);
        }
        assertThat(namespace.requests()).extracting(RecordedRequest::user).containsOnly("kubernetes-admin");
    }

    @ParameterizedTest
    @CsvSource({"CRASH, exitCode: 1", "NEVER_READY, Readiness probe failed", "IMAGE_PULL, ImagePull",
            "OUT_OF_MEMORY, OOMKilled"})
    void failsFuturePods(PodFailure failure, String symptom) {
        namespace.failPods("app=db", failure);
        database();
        await().untilAsserted(() -> assertThat(namespace.describe()).contains(symptom));
    }

    @Test
    void failsAndRecoversOnlySelectedRunningPods() {
        PodResource pod = database();
        client.run().withName("other").withImage("web").done();
        await().until(() -> pod.isReady() && client.pods().withName("other").isReady());
        try (Fault crash = namespace.failPods("app=db", PodFailure.CRASH)) {
            await().until(() -> !pod.isReady());
            assertThat(client.pods().withName("other").isReady()).isTrue();
        }
        await().until(pod::isReady);
    }

    @Test
    void theLatestOpenPodFaultApplies() {
        Fault first = namespace.failPods("app=db", PodFailure.NEVER_READY);
        Fault second = namespace.failPods("app=db", PodFailure.IMAGE_PULL);
        PodResource pod = database();
        await().untilAsserted(() -> assertThat(namespace.describe()).contains("ImagePull"));
        namespace.failPods("app=db", PodFailure.NEVER_READY).close();
        assertThat(pod.get().getMetadata().getAnnotations()).containsEntry("myriad.io/fail", "image-pull");
        second.close();
        assertThat(pod.get().getMetadata().getAnnotations()).containsEntry("myriad.io/fail", "readiness");
        first.close();
        assertThat(pod.get().getMetadata().getAnnotations()).containsOnlyKeys("myriad.io/log");
    }

    @Test
    void aNodeFailsUntilItsLastFaultEnds(MyriadCluster cluster) {
        var node = client.nodes().withName("gpu-0");
        try (Fault first = cluster.failNodes("gpu-0", NodeFailure.DISK_PRESSURE)) {
            cluster.failNodes("myriad.io/pool=gpu", NodeFailure.MEMORY_PRESSURE).close();
            assertThat(node.get().getMetadata().getAnnotations()).containsEntry("myriad.io/fail", "disk-pressure");
        }
        assertThat(node.get().getMetadata().getAnnotations()).doesNotContainKey("myriad.io/fail");
    }

    @Test
    void failsAndRecoversTheNodesOfAPool(MyriadCluster cluster) {
        assertThat(client.nodes().resources()).hasSize(3).allMatch(node -> node.isReady());
        try (Fault failure = cluster.failNodes("myriad.io/pool=gpu", NodeFailure.NOT_READY)) {
            await().until(() -> !client.nodes().withName("gpu-0").isReady());
        }
        await().until(client.nodes().withName("gpu-0")::isReady);
    }

    @Test
    @MyriadTest(controllers = {"namespace-controller",
            "deployment"}, kubernetesVersion = "1.*", apiServerFlags = "--service-cluster-ip-range=10.7.0.0/24")
    void runsOnlyTheNamedControllers(MyriadCluster cluster) {
        MyriadNamespace closed = cluster.createNamespace("closed");
        closed.close();
        await().until(() -> client.namespaces().withName(closed.name()).get() == null);
        assertThat(client.serviceAccounts().list().getItems()).isEmpty();
        assertThat(client.services().inNamespace("default").withName("kubernetes").get().getSpec().getClusterIP())
                .isEqualTo("10.7.0.1");
    }
}
