package io.myriad.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** The pools of a cluster with two simulators: created, scaled, redefined, restored and cloned. */
@Tag("long")
class NodePoolsTest {
    private static final String CONFIG = """
            apiVersion: config.myriad.io/v1alpha1
            kind: Cluster
            nodes: 1
            simulators: 2
            pools:
            - name: gpu
              count: 4
              resources: {nvidia.com/gpu: 8}
              labels: {tier: first}
              zones: [us-east-1a, us-east-1b]
              devices: [{driver: gpu.example.com, count: 2}]
              readyAfter: 2s
            """;

    @TempDir
    Path home;

    @Test
    void poolsFollowTheirDefinitions() throws Exception {
        MyriadCommand myriad = new MyriadCommand(home);
        Path config = Files.writeString(home.resolve("pools-cluster.yaml"), CONFIG);
        try (TestCluster cluster = TestCluster.create(home, "pools", "--config", config.toString());
                KubernetesClient client = cluster.client()) {
            Node last = client.nodes().withName("gpu-3").get();
            assertThat(last.getMetadata().getLabels()).containsAllEntriesOf(Map.of("myriad.io/pool", "gpu",
                    "topology.kubernetes.io/zone", "us-east-1b", "topology.kubernetes.io/region", "us-east-1"));
            assertThat(last.getStatus().getAllocatable()).containsEntry("nvidia.com/gpu", new Quantity("8"));
            assertThat(nodesWithSlices(client)).containsExactly("gpu-0", "gpu-1", "gpu-2", "gpu-3");
            assertThat(myriad.call("scale", "nodes", "1", "--pool", "cpu", "--name", "pools").output())
                    .contains("has no pool 'cpu'; it has: default, gpu");

            createOwnNode(client, "gpu-4", last);
            createOwnNode(client, "node-1", client.nodes().withName("node-0").get());
            cluster.run("scale", "nodes", "5", "--pool", "gpu");
            cluster.run("scale", "nodes", "2", "--pool", "gpu");

            assertThat(names(client)).containsExactly("gpu-0", "gpu-1", "gpu-4", "node-0", "node-1");
            assertThat(nodesWithSlices(client)).containsExactly("gpu-0", "gpu-1");
            assertThat(client.leases().inNamespace("kube-node-lease").withName("gpu-3").get()).isNull();

            // As after a Helm upgrade, the simulators only find other pools when they start.
            cluster.run("nodes", "fail", "node/node-0", "--kind", "not-ready");
            Await.until("node-0 fails", TestCluster.PATIENCE, () -> !client.nodes().withName("node-0").isReady());
            cluster.run("stop");
            Path state = cluster.directory().resolve("cluster.yaml");
            Files.writeString(state, Files.readString(state).replace("tier: first", "tier: second")
                    .replace("name: gpu\n  count: 2", "name: gpu\n  count: 1"));
            assertThat(cluster.run("start")).contains("Ready nodes: 3 of 4", "nodes recover --all --name pools");
            assertThat(cluster.run("nodes", "recover", "-l", "myriad.io/pool=gpu")).contains("No node was changed");
            assertThat(cluster.run("nodes", "recover", "--all")).contains("Ended the outage of node node-0");

            assertThat(names(client)).containsExactly("gpu-0", "gpu-4", "node-0", "node-1");
            assertThat(nodesWithSlices(client)).containsExactly("gpu-0");
            assertThat(client.nodes().withName("gpu-0").get().getMetadata().getLabels()).containsEntry("tier",
                    "second");

            String pools = cluster.run("get", "pools");
            assertThat(cluster.run("snapshot", "save", "pools.zip")).doesNotContain("Replacing");
            assertThat(cluster.run("snapshot", "save", "pools.zip")).contains("Replacing the existing file pools.zip");
            cluster.run("scale", "nodes", "3");
            cluster.run("scale", "nodes", "0", "--pool", "gpu");
            assertThat(cluster.run("snapshot", "restore", "pools.zip")).contains("Retained Nodes that no pool has: 1.",
                    "2 of the 3 Nodes of pool default");
            cluster.run("restart", "hollow-nodes-1");
            cluster.run("restart", "hollow-nodes-2");

            assertThat(client.nodes().withName("gpu-0").get().getMetadata().getLabels())
                    .containsKey("myriad.io/retained");
            assertThat(nodesWithSlices(client)).containsExactly("gpu-0");

            cluster.run("stop");
            try {
                myriad.run("create", "cluster", "--from-snapshot", "pools.zip", "--simulators", "1");
                assertThat(myriad.run("get", "pools", "--name", "pools-clone")).isEqualTo(pools)
                        .contains("gpu-{index}");
            } finally {
                myriad.call("delete", "cluster", "--name", "pools-clone");
            }
        }
    }

    /** Creates a Node with the labels and annotations of another, as an autoscaler does. */
    private static void createOwnNode(KubernetesClient client, String name, Node template) {
        client.resource(
                new NodeBuilder().withNewMetadata().withName(name).withLabels(template.getMetadata().getLabels())
                        .withAnnotations(template.getMetadata().getAnnotations()).endMetadata().build())
                .create();
        Await.until(name + " is ready", TestCluster.PATIENCE, () -> client.nodes().withName(name).isReady());
    }

    private static List<String> names(KubernetesClient client) {
        return client.nodes().list().getItems().stream().map(node -> node.getMetadata().getName()).toList();
    }

    private static List<Object> nodesWithSlices(KubernetesClient client) {
        return client.genericKubernetesResources("resource.k8s.io/v1", "ResourceSlice").list().getItems().stream()
                .map((GenericKubernetesResource slice) -> slice.<Object>get("spec", "nodeName")).toList();
    }
}
