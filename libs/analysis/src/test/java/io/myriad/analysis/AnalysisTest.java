package io.myriad.analysis;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.control.client.ApiObject;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class AnalysisTest {
    private static ApiObject object(String yaml) {
        return ApiObject.of(YamlReader.read(yaml.getBytes(UTF_8)));
    }

    private static PodInfo pod(String name, String requests, String spec, String status) {
        return PodInfo.of(object("""
                {apiVersion: v1, kind: Pod, metadata: {name: %s, uid: %s, namespace: shop,
                   ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]},
                 spec: {containers: [{resources: {requests: {%s}}}], %s}, status: {%s}}""".formatted(name, name,
                requests, spec, status)));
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
    void aControllerWithoutACauseInItsStatusTakesThatOfItsEvent() {
        ClusterSnapshot cluster = ClusterSnapshot.of(List.of(), List.of(), replicaSet(2, "replicas: 1"));
        FailureEvent event = FailureEvent.of(
                object("""
                        {apiVersion: v1, kind: Event, metadata: {name: e, namespace: shop}, reason: FailedCreate, message: denied,
                         involvedObject: {kind: ReplicaSet, name: web}}"""));

        assertThat(PendingGroup.of(FailureEvent.explain(cluster, List.of(event)))).extracting(PendingGroup::cause)
                .containsExactly("not created: denied");
    }
}
