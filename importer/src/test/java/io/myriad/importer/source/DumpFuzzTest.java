package io.myriad.importer.source;

import java.io.ByteArrayInputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;

import io.myriad.cli.error.UserError;
import io.myriad.importer.copy.ClusterCopy;
import io.myriad.importer.copy.Notes;
import io.myriad.testing.FuzzTarget;

final class DumpFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        Notes notes = new Notes();
        ClusterCopy copy = new ClusterCopy(notes, InstantSource.system(), new Random(1));
        try {
            Dump.read("dump", new ByteArrayInputStream(input), copy::add, notes);
            copy.finish();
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
