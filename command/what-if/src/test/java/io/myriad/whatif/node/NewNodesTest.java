package io.myriad.whatif.node;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import io.myriad.analysis.NodeInfo;
import io.myriad.analysis.PodInfo;
import io.myriad.control.client.ApiObject;
import io.myriad.model.pool.NodePool;
import io.myriad.model.pool.NodePools;
import io.myriad.whatif.Fixture;
import io.myriad.whatif.change.Plan;
import io.myriad.whatif.change.Scenario;
import io.myriad.whatif.change.Upgrade;
import io.myriad.whatif.source.Source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

final class NewNodesTest {
    private static final String CSI_ZONE = "topology.disk.example.com/zone";

    private static List<NodeModel> added(Fixture cluster, String drain, String pool, int count) {
        List<NodePool> pools = NodePools.parse("pools",
                """
                        {apiVersion: config.myriad.io/v1alpha1, kind: NodePools, pools: [{name: next, count: 0, zones: [a, c]}]}""",
                NodePool.ofDefault(0, "node-")).others();
        return new Plan(cluster.source(),
                new Scenario(List.of(), List.of(), List.of(drain.split(" ")), Map.of(pool, count),
                        Upgrade.Settings.NONE, pools, List.of()))
                .newNodes();
    }

    private static JsonNode labels(NodeModel model) {
        return model.named("new").node().path("metadata").path("labels");
    }

    @Test
    void inheritNeitherIdentityNorPassingTaints() {
        NodeModel model = added(new Fixture().nodes("a1").edit("Node", "a1",
                """
                        {metadata: {labels: {topology.topolvm.io/node: a1, example.com/machine: i-42, example.com/node-id: '7', disk: ssd}},
                         spec: {providerID: 'aws:///a/i-42', taints: [{key: karpenter.sh/disrupted, effect: NoSchedule},
                           {key: ToBeDeletedByClusterAutoscaler, effect: NoSchedule}, {key: dedicated, effect: NoSchedule}]}}"""),
                "a1", "main", 1).getFirst();

        assertThat(model.identityLabels()).containsExactlyInAnyOrder("kubernetes.io/hostname",
                "topology.topolvm.io/node",
                "example.com/machine", "example.com/node-id");
        assertThat(labels(model).path("topology.topolvm.io/node").asString()).isEqualTo("new");
        assertThat(labels(model).path("disk").asString()).isEqualTo("ssd");
        assertThat(model.node().path("spec").findValuesAsString("key")).containsExactly("dedicated");
    }

    @Test
    void aVolumeTopologyThatDiffersPerNodeIsAnIdentity() {
        Fixture cluster = new Fixture().nodes("a1", "a2").disk("data", "example.com/array", "x")
                .edit("Node", "a1", "{metadata: {labels: {example.com/array: x}}}")
                .edit("Node", "a2", "{metadata: {labels: {example.com/array: z}}}");

        assertThat(added(cluster, "a1", "main", 1).getFirst().identityLabels()).contains("example.com/array");
    }

    @Test
    void machinesOfOneTypeMayDifferByAFewKibibytes() {
        Fixture cluster = new Fixture().nodes("a1", "a2", "a3").edit("Node", "a1", "{status: {capacity: {cpu: 64}}}")
                .edit("Node", "a2", "{status: {capacity: {memory: 16777208Ki}}}");

        assertThat(new NodeModels(cluster.source(), List.of()).commonestNodes()).extracting(NodeInfo::name)
                .containsExactly("a2");
    }

    @Test
    void aDefinedPoolGetsTheTopologyOfTheDrivers() {
        Fixture cluster = new Fixture().nodes("a1")
                .edit("Node", "a1", "{metadata: {labels: {%s: a}}}".formatted(CSI_ZONE)).add("""
                        {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: a1},
                         spec: {drivers: [{name: disk.example.com, nodeID: a1, topologyKeys: [%s]}]}}"""
                        .formatted(CSI_ZONE));

        assertThat(added(cluster, "a1", "next", 2))
                .extracting(model -> labels(model).path(CSI_ZONE).asString(), model -> model.attachments().size())
                .containsExactly(tuple("a", 1), tuple("c", 1));
    }

    @Test
    void goWhereDisplacedPodsAreTied() {
        Fixture cluster = new Fixture().nodes("a1", "a2", "a3", "b1", "c1").statefulSet("db", 1, "c1");

        assertThat(added(cluster, "a1 a2 c1", "main", 3)).extracting(NodeModel::zone).containsExactly("c", "a", "a");
    }

    @Test
    void avoidAZoneThatIsTakenAwayByName() {
        assertThat(added(new Fixture().nodes("a1", "b1", "c1"), "zone=a", "main", 2)).extracting(NodeModel::zone)
                .containsExactly("b", "c");
    }

    @Test
    void estimatesPackPodsIntoTheFirstPoolThatAdmitsThem() {
        Source source = new Fixture().nodes("a1", "b1", "c1")
                .edit("Node", "c1", "{metadata: {labels: {pool: large}}, status: {capacity: {cpu: 8}}}").source();
        NodeModels models = new NodeModels(source, List.of());
        List<NodeEstimate.Shape> shapes = source.snapshot().nodes().values().stream()
                .map(node -> NodeEstimate.Shape.of(models.like(node), node.allocatable())).toList();
        List<PodInfo> pods = Stream.of(1, 1, 3, 3, 8, 9).map(cpus -> PodInfo.of(ApiObject.of(
                Fixture.yaml(Fixture.template("web", cpus, "")).put("apiVersion", "v1").put("kind", "Pod")))).toList();

        assertThat(NodeEstimate.of(pods, pod -> shapes)).extracting(shape -> shape.model().zone()).containsExactly("c",
                "a", "b");
    }
}
