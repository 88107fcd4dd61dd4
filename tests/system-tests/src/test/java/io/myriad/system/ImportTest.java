package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;

import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** A copy of a cluster, made from a dump and then read again through its API. */
@Tag("imports")
class ImportTest {
    @TempDir
    Path home;

    static String resource(String name) {
        return MyriadCommand.checkout().resolve("tests/system-tests/src/test/resources/imports").resolve(name)
                .toString();
    }

    @Test
    void nothingChangesUntilTheCopyIsResumed() throws Exception {
        Files.writeString(home.resolve("audit.yaml"), """
                apiVersion: audit.k8s.io/v1
                kind: Policy
                rules: [{level: Metadata}]
                """);
        try (TestCluster cluster = TestCluster.create(home, "prod", "--from", resource("production.yaml"),
                "--apiserver-flag=audit-policy-file=audit.yaml", "--apiserver-flag=audit-log-path=audit.log");
                KubernetesClient client = cluster.client()) {
            assertThat(cluster.run("what-if")).contains("Pods: 0 displaced, 0 pending.",
                    "1  placeholders for the kind Secret");
            assertThat(Files.readAllLines(home.resolve("audit.log")))
                    .filteredOn(event -> event.contains("myriad-import"))
                    .isNotEmpty().allMatch(event -> event.matches(".*\"verb\":\"(get|list)\".*"))
                    .noneMatch(event -> event.contains("/secrets"));
            cluster.run("stop");
            cluster.run("start");

            assertThat(client.pods().inAnyNamespace().list().getItems()).allSatisfy(pod -> {
                assertThat(pod.getMetadata().getDeletionTimestamp()).isNull();
                assertThat(pod.getSpec().getNodeName()).isEqualTo("a");
                assertThat(pod.getStatus().getContainerStatuses().getFirst().getState().getRunning().getStartedAt())
                        .isEqualTo("2025-01-01T00:00:00Z");
            }).extracting(pod -> pod.getMetadata().getUid()).containsExactly("pod-db", "pod-orders", "pod-report",
                    "pod-web");
            assertThat(client.raw("/apis/example.com/v2/queues")).contains("\"size\":1");
            assertThat(client.raw("/api/v1/secrets")).contains("cGxhY2Vob2xkZXI=").doesNotContain("confidential");
            assertThat(cluster.run("explain", "pending")).contains("No pod is pending.");

            assertThat(cluster.run("resume")).contains("CronJobs: 1, autoscalers: 1");
            Await.until("the autoscaler's new replica has a volume", TestCluster.PATIENCE,
                    () -> client.persistentVolumeClaims().inNamespace("shop").list().getItems().stream()
                            .filter(claim -> claim.getStatus().getPhase().equals("Bound")).count() == 2);
            Await.until("the CronJob runs", TestCluster.PATIENCE,
                    () -> client.batch().v1().jobs().inNamespace("shop").list().getItems().size() > 1);
        }
    }
}
