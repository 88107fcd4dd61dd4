package io.myriad.importer.source;

import java.io.IOException;
import java.util.List;

import io.myriad.importer.copy.StoreValues;
import io.myriad.terminal.UserError;
import io.myriad.testing.FuzzTarget;

final class DumpFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) throws IOException {
        try {
            StoreValues.of(Bundles.read(input).objects());
        } catch (UserError expected) {
            // The documented error.
        }
    }

    @Override
    protected List<String> examples() {
        return List.of(DumpTest.YAML, DumpTest.JSON, "[".repeat(60_000), "{\"a\":".repeat(10_000),
                """
                        - {apiVersion: v1, kind: Node, metadata: {name: a}, spec: {taints: [null]}, status: {conditions: [{type: Ready}]}}
                        - {apiVersion: v1, kind: Secret, metadata: {name: a, annotations: null}, data: {a: Yg==}}
                        - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {clusterIPs: ["::1"], ports: [{nodePort: 1}]}}
                        - {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec: 1}
                        - {apiVersion: a/b/c, kind: A, metadata: {name: a, ownerReferences: [{}]}}
                        - apiVersion: v1
                          kind: Pod
                          metadata: {name: a, ownerReferences: [{apiVersion: a/b/c, kind: ReplicaSet, name: "-"}]}
                          spec: {nodeName: a, containers: [{}], priorityClassName: a, volumes: [{persistentVolumeClaim: {claimName: a}}]}
                          status: {phase: Running}
                        """);
    }
}
