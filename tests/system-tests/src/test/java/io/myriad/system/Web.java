package io.myriad.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.RollableScalableResource;

import io.myriad.testing.Await;

/** The Deployment that tests run, {@code default/web}. */
final class Web {
    private static final String NAME = "web";
    private static final Duration FILLING = Duration.ofHours(1);

    private Web() {}

    private static RollableScalableResource<Deployment> resource(KubernetesClient client) {
        return client.apps().deployments().inNamespace("default").withName(NAME);
    }

    static void create(KubernetesClient client, int replicas) {
        Map<String, String> labels = Map.of("app", NAME);
        client.apps().deployments().inNamespace("default").resource(new DeploymentBuilder().withNewMetadata()
                .withName(NAME).endMetadata().withNewSpec().withReplicas(replicas).withNewSelector()
                .withMatchLabels(labels).endSelector().withNewTemplate().withNewMetadata().withLabels(labels)
                .endMetadata().withNewSpec().addNewContainer().withName("web").withImage("nginx").endContainer()
                .endSpec().endTemplate().endSpec().build()).create();
    }

    /** Creates it with as many replicas as a large cluster has, and waits for them. */
    static void fill(KubernetesClient client, int replicas) {
        create(client, replicas);
        awaitAvailable(client, replicas, FILLING);
    }

    static int replicas(KubernetesClient client) {
        return get(client).getSpec().getReplicas();
    }

    private static Deployment get(KubernetesClient client) {
        return resource(client).get();
    }

    /** Scales it, as soon as a server takes it. */
    static void scale(KubernetesClient client, int replicas) {
        Await.until("a server scales the deployment", TestCluster.PATIENCE,
                () -> resource(client).scale(replicas).getSpec().getReplicas() == replicas);
    }

    /** Waits until so many replicas are wanted, there, and available, and none beside them. */
    static void awaitAvailable(KubernetesClient client, int replicas) {
        awaitAvailable(client, replicas, TestCluster.PATIENCE);
    }

    static void awaitAvailable(KubernetesClient client, int replicas, Duration limit) {
        Await.until(replicas + " replicas are available", limit, () -> {
            Deployment web = get(client);
            return Objects.equals(web.getMetadata().getGeneration(), web.getStatus().getObservedGeneration())
                    && Objects.equals(replicas, web.getStatus().getAvailableReplicas())
                    && Objects.equals(replicas, web.getStatus().getReplicas());
        });
    }

    static FilterWatchListDeletable<Pod, PodList, PodResource> selectPods(KubernetesClient client) {
        return client.pods().inNamespace("default").withLabel("app", NAME);
    }

    /** Its pods that are not on their way out. */
    static List<Pod> pods(KubernetesClient client) {
        return selectPods(client).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null).toList();
    }
}
