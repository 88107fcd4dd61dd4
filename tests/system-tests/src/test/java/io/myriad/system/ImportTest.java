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

    @Test
    void anImportedDiskIsAttachedToOneNodeAtATime() throws Exception {
        Path dump = Files.writeString(home.resolve("disk.yaml"),
                """
                        - {apiVersion: v1, kind: Node, metadata: {name: a}}
                        - {apiVersion: v1, kind: Node, metadata: {name: b}}
                        - apiVersion: v1
                          kind: PersistentVolume
                          metadata: {name: disk}
                          spec:
                            accessModes: [ReadWriteOnce]
                            capacity: {storage: 1Gi}
                            csi: {driver: disk.example.com, volumeHandle: disk}
                            claimRef: {namespace: default, name: data, uid: data}
                          status: {phase: Bound}
                        - apiVersion: v1
                          kind: PersistentVolumeClaim
                          metadata: {name: data, uid: data, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
                          spec: {accessModes: [ReadWriteOnce], volumeName: disk, resources: {requests: {storage: 1Gi}}}
                          status: {phase: Bound}
                        - apiVersion: v1
                          kind: Pod
                          metadata: {name: old}
                          spec:
                            nodeName: a
                            containers: [{name: c, image: app, volumeMounts: [{name: v, mountPath: /data}]}]
                            volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
                          status:
                            phase: Running
                            podIP: 192.0.2.1
                            conditions: [{type: Ready, status: "True"}]
                            containerStatuses: [{name: c, ready: true, state: {running: {startedAt: "2025-01-01T00:00:00Z"}}}]
                        - apiVersion: v1
                          kind: Pod
                          metadata: {name: new}
                          spec:
                            nodeName: b
                            containers: [{name: c, image: app, volumeMounts: [{name: v, mountPath: /data}]}]
                            volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]
                        """);
        try (TestCluster cluster = TestCluster.create(home, "disk", "--from", dump.toString());
                KubernetesClient client = cluster.client()) {
            Await.until("the new pod waits for the volume", TestCluster.PATIENCE,
                    () -> client.raw("/api/v1/events").contains("Volume is already used by pod(s) old"));
            assertThat(client.pods().inNamespace("default").withName("new").get().getStatus().getPhase())
                    .isEqualTo("Pending");

            client.pods().inNamespace("default").withName("old").withGracePeriod(0).delete();
            Await.until("the new pod runs", TestCluster.PATIENCE, () -> client.pods().inNamespace("default")
                    .withName("new").get().getStatus().getPhase().equals("Running"));
        }
    }
}
