package io.myriad.system;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Two simulator processes that share the nodes of a cluster: one is killed, and nodes of both fail. */
@Tag("faults")
class SimulatorFaultsTest {
    private static final int NODES = 8;
    private static final String ENDPOINT = "myriad.io/kubelet-endpoint";
    /** The node lifecycle controller's default grace period, and its monitoring period. */
    private static final Duration GRACE = Duration.ofSeconds(55);

    private static TestCluster cluster;
    private static KubernetesClient client;

    @BeforeAll
    static void create(@TempDir Path home) throws Exception {
        cluster = TestCluster.create(home, "shared", "--nodes", Integer.toString(NODES), "--simulators", "2");
        client = cluster.client();
    }

    @AfterAll
    static void delete() throws Exception {
        client.close();
        cluster.close();
    }

    @Test
    void aKilledSimulatorTakesItsNodesBackBeforeAnyIsNotReady() throws Exception {
        client.resource(new NodeBuilder().withNewMetadata().withName("adopted")
                .addToAnnotations("kwok.x-k8s.io/node", "fake").endMetadata().build()).create();
        await("the created node is ready", () -> client.nodes().withName("adopted").isReady());
        Map<String, String> endpoints = endpoints();
        assertThat(Set.copyOf(endpoints.values())).hasSize(2);
        endpoints.keySet().forEach(node -> runPod("on-" + node, node));
        Set<String> notReady = ConcurrentHashMap.newKeySet();

        try (SharedIndexInformer<Node> _ = client.nodes().inform(new ResourceEventHandler<>() {
            @Override
            public void onAdd(Node node) {}

            @Override
            public void onUpdate(Node before, Node node) {
                if (!Readiness.isNodeReady(node)) {
                    notReady.add(node.getMetadata().getName());
                }
            }

            @Override
            public void onDelete(Node node, boolean stateUnknown) {}
        })) {
            TestCluster.Service victim = cluster.services("hollow-nodes").getLast();
            Instant killed = Instant.now();
            TestCluster.kill(victim.pid());
            cluster.awaitAnother(victim);
            Duration restart = Duration.between(killed, Instant.now());
            await("all Leases are renewed after the grace period", () -> leases().stream()
                    .allMatch(lease -> lease.getSpec().getRenewTime().toInstant().isAfter(killed.plus(GRACE))));
            assertThat(notReady).as("nodes that were not ready during a restart of %s", restart).isEmpty();
        }

        assertThat(endpoints()).isEqualTo(endpoints);
        for (String node : endpoints.keySet()) {
            assertThat(client.pods().withName("on-" + node).getLog()).contains("container c started");
            assertThat(restarts("on-" + node)).isZero();
        }
    }

    @Test
    void theControlPlaneFollowsAnOutageAndTheRecovery() throws Exception {
        client.resource(new DeploymentBuilder().withNewMetadata().withName("web").endMetadata().withNewSpec()
                .withNewSelector().addToMatchLabels("app", "web").endSelector().withNewTemplate().withNewMetadata()
                .addToLabels("app", "web").endMetadata().withNewSpec().addNewToleration()
                .withKey("node.kubernetes.io/unreachable").withOperator("Exists").withEffect("NoExecute")
                .withTolerationSeconds(0L).endToleration().addNewContainer().withName("c").withImage("app")
                .endContainer().endSpec().endTemplate().endSpec().build()).create();
        await("the Deployment is ready", () -> readyReplicas().size() == 1);
        Pod first = readyReplicas().getFirst();
        String node = first.getSpec().getNodeName();
        runPod("stays", node);

        assertThat(cluster.run("nodes", "fail", "kubernetes.io/hostname=" + node, "--output", "json")).contains(node);
        await("the pod is replaced on another node",
                () -> readyReplicas().stream().anyMatch(pod -> !pod.getSpec().getNodeName().equals(node)));
        assertThat(client.nodes().withName(node).get().getStatus().getConditions()).extracting(NodeCondition::getStatus)
                .containsOnly("Unknown");
        assertThat(client.resource(first).get().getMetadata().getDeletionTimestamp()).isNotNull();
        await("the other pod is not ready", () -> !client.pods().withName("stays").isReady());

        cluster.run("nodes", "recover", node);
        await("the evicted pod is gone", () -> client.resource(first).get() == null);
        await("the other pod is ready again", () -> client.pods().withName("stays").isReady());
        assertThat(restarts("stays")).isZero();

        cluster.run("nodes", "fail", node, "--kind", "reboot", "--duration", "1s");
        await("the container has restarted", () -> restarts("stays") == 1);
        assertThat(client.nodes().withName(node).get().getMetadata().getAnnotations())
                .doesNotContainKey("myriad.io/fail");
    }

    private static void await(String what, Callable<Boolean> condition) {
        Await.until(what, TestCluster.PATIENCE, condition);
    }

    private static void runPod(String name, String node) {
        client.resource(new PodBuilder().withNewMetadata().withName(name).endMetadata().withNewSpec().withNodeName(node)
                .addNewContainer().withName("c").withImage("app").endContainer().endSpec().build()).create();
        await(name + " is ready", () -> client.pods().withName(name).isReady());
    }

    private static int restarts(String pod) {
        return client.pods().withName(pod).get().getStatus().getContainerStatuses().getFirst().getRestartCount();
    }

    private static List<Pod> readyReplicas() {
        return client.pods().withLabel("app", "web").list().getItems().stream().filter(Readiness::isPodReady).toList();
    }

    private static List<Lease> leases() {
        return client.leases().inNamespace("kube-node-lease").list().getItems();
    }

    /** Returns the kubelet API of the process that simulates each node. */
    private static Map<String, String> endpoints() {
        return leases().stream().collect(Collectors.toMap(lease -> lease.getMetadata().getName(),
                lease -> lease.getMetadata().getAnnotations().get(ENDPOINT)));
    }
}
