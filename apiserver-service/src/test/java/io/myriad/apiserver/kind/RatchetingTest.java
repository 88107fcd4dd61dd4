package io.myriad.apiserver.kind;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.codec.yaml.YamlReader;
import io.myriad.api.version.Features;
import io.myriad.api.version.KubernetesVersion;
import io.myriad.apiserver.kind.strategy.Strategy;

import static org.assertj.core.api.Assertions.assertThat;

/** Objects that no kube-apiserver of their version stores, but Myriad 0.4 did, stay valid in updates. */
class RatchetingTest {
    private static final String SLICE = "driver: a.example, allNodes: true, pool: {name: a, resourceSliceCount: 1}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.35 | v1 | Pod | containers: [{name: a, image: a}], initContainers: [{name: b, image: a, restartPolicy: Always, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]}]
            1.34 | resource.k8s.io/v1 | ResourceSlice | SLICE, devices: [{name: a, consumesCounters: [{counterSet: a, counters: {a: {value: 1}}}]}]
            1.34 | resource.k8s.io/v1 | ResourceSlice | SLICE, devices: [{name: a, taints: [{key: a, effect: None}]}]
            1.36 | resource.k8s.io/v1 | ResourceSlice | SLICE, devices: [{name: a, allowMultipleAllocations: true, capacity: {a: {value: 1, requestPolicy: {default: 100m, validValues: [100m, 200m]}}}}]
            1.35 | resource.k8s.io/v1 | DeviceClass | selectors: [{cel: {expression: device.allowMultipleAllocations}}]
            """)
    void anObjectThatCannotBeCreatedCanBeUpdated(String version, String apiVersion, String kind, String spec) {
        Features features = Features.of(KubernetesVersion.parse(version, "version"));
        Strategy strategy = new Strategies(InstantSource.system(), Duration.ZERO, features)
                .of(GroupVersionKind.of(apiVersion, kind), false);
        String yaml = "{metadata: {name: a}, spec: {" + spec.replace("SLICE", SLICE) + "}}";
        ObjectNode object = YamlReader.read(yaml.getBytes(StandardCharsets.UTF_8), null).object();
        strategy.applyDefaults(object);

        assertThat(strategy.validateCreate(object)).hasSize(1);
        assertThat(strategy.validateUpdate(Strategy.Target.MAIN, object, object.deepCopy())).isEmpty();
    }
}
