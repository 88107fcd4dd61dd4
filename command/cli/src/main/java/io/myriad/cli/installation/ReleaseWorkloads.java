package io.myriad.cli.installation;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.jspecify.annotations.Nullable;

import io.myriad.local.client.Polling;

/**
 * The Deployments or the StatefulSet of one service of a release.
 *
 * @param labels the labels that select them
 */
record ReleaseWorkloads(HostCluster host, Map<String, String> labels) {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private List<HasMetadata> list() throws IOException {
        return host.call("list workloads",
                client -> Stream.<HasMetadata>concat(
                        client.apps().statefulSets().withLabels(labels).list().getItems().stream(),
                        client.apps().deployments().withLabels(labels).list().getItems().stream()).toList());
    }

    private void patch(String action, String patch) throws IOException {
        for (HasMetadata workload : list()) {
            host.call(action + " " + workload.getMetadata().getName(),
                    client -> client.resource(workload).patch(MERGE, patch));
        }
    }

    /** Replaces all pods as {@code kubectl rollout restart} does, and waits for the new ones. */
    void restart(Duration limit) throws IOException, InterruptedException {
        patch("restart", """
                {"spec": {"template": {"metadata": {"annotations": {"kubectl.kubernetes.io/restartedAt": "%s"}}}}}"""
                .formatted(Instant.now()));
        awaitRollout(limit);
    }

    /** Waits until the pods are those of the current spec, and ready. The limit applies to each pod. */
    void awaitRollout(Duration limit) throws IOException, InterruptedException {
        Polling.until("the pods with the labels " + labels + " are not rolled out",
                limit.multipliedBy(Math.max(1, replicas())),
                () -> list().stream().allMatch(ReleaseWorkloads::isRolledOut));
    }

    private static boolean isRolledOut(HasMetadata workload) {
        Long generation = workload.getMetadata().getGeneration();
        return switch (workload) {
            case StatefulSet set -> generation.equals(set.getStatus().getObservedGeneration())
                    && areAll(set.getSpec().getReplicas(), set.getStatus().getReplicas(),
                            set.getStatus().getUpdatedReplicas(), set.getStatus().getAvailableReplicas());
            case Deployment deployment -> generation.equals(deployment.getStatus().getObservedGeneration())
                    && areAll(deployment.getSpec().getReplicas(), deployment.getStatus().getReplicas(),
                            deployment.getStatus().getUpdatedReplicas(), deployment.getStatus().getAvailableReplicas());
            default -> false;
        };
    }

    private static boolean areAll(int wanted, @Nullable Integer... counts) {
        return Stream.of(counts).allMatch(count -> Objects.requireNonNullElse(count, 0) == wanted);
    }

    /** Returns the number of pods that the service should have. */
    int replicas() throws IOException {
        return list().stream().mapToInt(workload -> workload instanceof StatefulSet set
                ? set.getSpec().getReplicas()
                : ((Deployment) workload).getSpec().getReplicas()).sum();
    }

    /** Lowers the number of store members, with the annotation that the chart's admission policy requires for that. */
    void shrink(int members) throws IOException {
        patch("scale", """
                {"metadata": {"annotations": {"myriad.io/members-removed-at": "%s"}}, "spec": {"replicas": %d}}"""
                .formatted(Instant.now(), members));
    }

    /** Deletes a claim, unless there is none. */
    void deleteClaim(String name) throws IOException {
        host.call("delete PersistentVolumeClaim " + name,
                client -> client.persistentVolumeClaims().withName(name).delete());
    }
}
