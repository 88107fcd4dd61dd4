package io.myriad.apiserver.registry;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.tree.JsonNodes;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

/** The cases that recordings cannot have, above all stored objects that use a disabled feature. */
class DisabledFieldsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.37 | core.v1.Pod | {spec: {containers: [{lifecycle: {stopSignal: a}}, {lifecycle: {stopSignal: a, preStop: {}}}]}} | {spec: {containers: [{}, {lifecycle: {preStop: {}}}]}}
            1.37 | core.v1.Pod | {status: {containerStatuses: [{stopSignal: a, volumeMounts: [{volumeStatus: {}}]}]}} | {status: {containerStatuses: [{stopSignal: a, volumeMounts: [{}]}]}}
            1.37 | batch.v1.CronJob | {spec: {jobTemplate: {spec: {scheduling: {}}}}} | {spec: {jobTemplate: {spec: {}}}}
            1.37 | core.v1.Node | {spec: {configSource: {}}, status: {config: {}}} | {spec: {}, status: {}}
            1.37 | core.v1.PersistentVolumeClaim | {spec: {dataSourceRef: {namespace: a}}, status: {healthStatus: {}}} | {spec: {}, status: {}}
            1.36 | resource.v1.ResourceSlice | {spec: {devices: [{nodeAllocatableResourceMappings: {cpu: {}}}]}} | {spec: {devices: [{}]}}
            1.35 | core.v1.Pod | {spec: {workloadRef: {name: a}}} | {spec: {}}
            1.35 | resource.v1beta1.ResourceSlice | {spec: {devices: [{basic: {nodeSelector: {}}}]}} | {spec: {devices: [{basic: {}}]}}
            1.35 | resource.v1.ResourceClaim | {spec: {devices: {constraints: [{distinctAttribute: a}]}}} | {spec: {devices: {constraints: [{}]}}}
            1.34 | resource.v1.ResourceClaim | {spec: {devices: {constraints: [{distinctAttribute: a}]}}, status: {allocation: {allocationTimestamp: a}}} | {spec: {devices: {constraints: [{distinctAttribute: a}]}}, status: {allocation: {}}}
            1.34 | core.v1.Pod | {spec: {volumes: [{name: a, image: {}}], containers: [{restartPolicy: Never, volumeMounts: [{name: a}]}]}} | {spec: {containers: [{}]}}
            1.34 | autoscaling.v1.HorizontalPodAutoscaler | {metadata: {annotations: {autoscaling.alpha.kubernetes.io/behavior: '{"ScaleUp":{"Tolerance":"1"}}'}}} | {metadata: {annotations: {autoscaling.alpha.kubernetes.io/behavior: '{"scaleUp":{}}'}}}
            """)
    void fieldsAreDroppedUnlessTheStoredObjectUsesThem(String version, String type, String sent, String kept) {
        assertThat(write(version, type, sent, null)).isEqualTo(tree(kept));
        assertThat(write(version, type, sent, kept)).isEqualTo(tree(kept));
        assertThat(write(version, type, sent, sent)).isEqualTo(tree(sent));
    }

    @Test
    void oneFieldInUseKeepsAllFieldsOfItsGateButNoOthers() {
        assertThat(write("1.37", "core.v1.Pod",
                "{spec: {volumes: [{secret: {items: [{user: 1}]}}, {emptyDir: {mode: 1}}]}}",
                "{spec: {volumes: [{configMap: {defaultUser: 1}}]}}"))
                .isEqualTo(tree("{spec: {volumes: [{secret: {items: [{user: 1}]}}, {emptyDir: {}}]}}"));
    }

    @Test
    void theFieldsOfALeaseAreKeptOneByOne() {
        assertThat(write("1.37", "coordination.v1.Lease", "{spec: {strategy: a, preferredHolder: a}}",
                "{spec: {strategy: b}}")).isEqualTo(tree("{spec: {strategy: a}}"));
    }

    @Test
    void someFieldsAreDroppedEvenIfTheyAreInUse() {
        String health = "{status: {containerStatuses: [{allocatedResourcesStatus: [{}]}]}}";
        String annotated = "{metadata: {annotations: {a: b, pod.beta.kubernetes.io/init-containers: a}}}";

        assertThat(write("1.35", "core.v1.Pod", health, health)).isEqualTo(tree("{status: {containerStatuses: [{}]}}"));
        assertThat(write("1.37", "core.v1.Pod", annotated, annotated))
                .isEqualTo(tree("{metadata: {annotations: {a: b}}}"));
    }

    @Test
    void theClaimsOfAStatefulSetAreLeftAlone() {
        String sent = "{spec: {volumeClaimTemplates: [{spec: {dataSourceRef: {namespace: a}}, status: {healthStatus: {}}}]}}";

        assertThat(write("1.37", "apps.v1.StatefulSet", sent, null)).isEqualTo(tree(sent));
    }

    @Test
    void theRulesOfEveryKindCanBeBuilt() {
        for (KubernetesVersion version : KubernetesVersion.SUPPORTED) {
            DisabledFields fields = new DisabledFields(Features.of(version));
            for (Resource resource : Schema.of(version).resources()) {
                ObjectNode object = JsonNodes.FACTORY.objectNode();
                fields.drop(resource.type(), object, null);
                assertThat(object.isEmpty()).isTrue();
            }
        }
    }

    private static ObjectNode write(String version, String type, String sent, @Nullable String stored) {
        Features features = Features.ofFlags(List.of(version), List.of());
        ObjectNode object = tree(sent);
        new DisabledFields(features).drop(Schema.of(features.version()).type("io.k8s.api." + type), object,
                stored == null ? null : tree(stored));
        return object;
    }

    private static ObjectNode tree(String yaml) {
        return YamlReader.read(yaml.getBytes(UTF_8)).asObject();
    }
}
