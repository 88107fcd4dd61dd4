package io.myriad.analysis;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.YamlReader;
import io.myriad.control.client.ApiObject;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class AnalysisTest {
    private static final String READY = "conditions: [{type: Ready, status: 'True'}]";

    private static ApiObject object(String yaml) {
        return ApiObject.of(YamlReader.read(yaml.getBytes(UTF_8)));
    }

    private static NodeInfo node(String name, String pool, String resources) {
        return NodeInfo.of(object("""
                {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {pool: %s}},
                 status: {allocatable: {pods: '110', %s}, %s}}""".formatted(name, pool, resources, READY)),
                NodeInfo.POOL_LABELS);
    }

    private static PodInfo pod(String name, String requests, String spec, String status) {
        return PodInfo.of(object("""
                {apiVersion: v1, kind: Pod, metadata: {name: %s, uid: %s, namespace: shop,
                   ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]},
                 spec: {containers: [{resources: {requests: {%s}}}], %s}, status: {%s}}""".formatted(name, name,
                requests, spec, status)));
    }

    private static PodInfo running(String name, String node, String requests) {
        return pod(name, requests, "nodeName: " + node, "phase: Running, " + READY);
    }

    private static PodInfo rejected(String message) {
        return pod("p", "", "",
                "conditions: [{type: PodScheduled, status: 'False', message: '0/30 nodes are available: " + message
                        + "'}]");
    }

    private static List<ControllerInfo> replicaSet(int desired, String status) {
        return List.of(ControllerInfo.of(object("""
                {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web, namespace: shop},
                 spec: {replicas: %d}, status: {%s}}""".formatted(desired, status))));
    }

    @Test
    void pendingPodsAreGroupedWhateverTheNumbersOfNodes() {
        List<PendingGroup> groups = PendingGroup.of(ClusterSnapshot.of(List.of(
                rejected("10 Insufficient cpu, 20 Insufficient nvidia.com/gpu. preemption: 0/30 nodes are available."),
                rejected("21 Insufficient nvidia.com/gpu, 9 Insufficient cpu."),
                rejected("persistentvolumeclaim \"data-0\" not found. not found"),
                rejected("persistentvolumeclaim \"data-1\" not found. not found"),
                pod("q", "", "schedulerName: volcano", "")),
                List.of(), replicaSet(8,
                        "replicas: 5, conditions: [{type: ReplicaFailure, status: 'True', message: exceeded quota}]")));

        assertThat(groups).extracting(group -> group.pods() + ": " + group.cause()).containsExactly(
                "3: not created: exceeded quota",
                "2: 20 Insufficient nvidia.com/gpu, 10 Insufficient cpu",
                "2: persistentvolumeclaim \"data-0\" not found",
                "1: waiting for the scheduler 'volcano'");
    }

    @Test
    void gpusAreStrandedWhereNoPodThatNeedsThemFits() {
        String size = "cpu: '8', nvidia.com/gpu: '4'";
        ClusterSnapshot cluster = ClusterSnapshot.of(
                List.of(running("p", "a", "cpu: '7'"), running("q", "b", "cpu: '2', nvidia.com/gpu: '3'")),
                List.of(node("a", "gpu", size), node("b", "gpu", size), node("c", "gpu", size)), List.of());

        Allocation.Totals totals = Allocation.compare(cluster, cluster).getFirst().after();
        assertThat(totals.gpus()).isEqualTo(new Allocation.Share(3, 12));
        assertThat(totals.strandedGpus()).as("four without CPUs, and one that is too few").isEqualTo(5);
    }

    @Test
    void scalingDownIsNoLoss() {
        List<NodeInfo> nodes = List.of(node("a", "general", ""));
        List<PodInfo> pods = List.of(running("p", "a", ""), running("q", "a", ""));
        ClusterSnapshot before = ClusterSnapshot.of(pods, nodes, replicaSet(2, ""));

        assertThat(new Impact(before, ClusterSnapshot.of(pods.subList(0, 1), nodes, replicaSet(1, ""))).losses())
                .isEmpty();
        assertThat(new Impact(before, ClusterSnapshot.of(pods, List.of(), replicaSet(2, ""))).losses())
                .containsExactly(new Impact.Loss(new Workload("ReplicaSet", "shop", "web"), 2, 0, 2, true));
    }

    @Test
    void estimatesPackPodsIntoTheFirstPoolThatAdmitsThem() {
        List<NodeEstimate.Shape> shapes = Stream
                .of(node("a", "small", "cpu: '4'"), node("b", "small", "cpu: '4'"), node("c", "large", "cpu: '8'"))
                .map(model -> new NodeEstimate.Shape(model, model.allocatable())).toList();
        List<PodInfo> pods = Stream.of(1, 1, 3, 3, 8, 9).map(cpu -> pod("p", "cpu: '" + cpu + "'", "", "")).toList();

        assertThat(NodeEstimate.of(pods, pod -> shapes)).extracting(shape -> shape.model().name()).containsExactly("c",
                "a", "b");
    }
}
