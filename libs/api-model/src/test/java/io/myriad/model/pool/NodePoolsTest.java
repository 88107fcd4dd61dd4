package io.myriad.model.pool;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.model.taint.Taint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

final class NodePoolsTest {
    static final String HEADER = "apiVersion: config.myriad.io/v1alpha1\nkind: NodePools\npools:\n";
    static final NodePool DEFAULT = NodePool.ofDefault(10, "node-");
    static final String EVERY_FIELD = """
            - name: gpu
              count: 5
              namePattern: 'gpu-{zone}-{index:3}'
              resources: {cpu: 0.5, memory: 1.5Gi, pods: 250, nvidia.com/gpu: 8, hugepages-2Mi: 1Gi}
              devices:
              - driver: gpu.example.com
                count: 2
                attributes: {model: H100, cores: 132, mig: true, driverVersion: {version: 1.2.0}, serial: '7', cc: 9.0}
                capacity: {memory: 80Gi}
              labels: {release: 1.10, spot: yes, node-role.kubernetes.io/worker: }
              taints: [{key: gpu, value: true, effect: NoSchedule}, 'example.com/slow:PreferNoSchedule']
              zones: [us-east-1a, us-east-1b]
              region: east
              architecture: arm64
              os: windows
              kubeletVersion: 1.30
              readyAfter: 1m30s
            """;

    static NodePools parse(String list) {
        return NodePools.parse("pools.yaml", HEADER + list, DEFAULT);
    }

    @Test
    void readsEveryFieldAsItIsSpelled() {
        NodePools pools = parse(EVERY_FIELD.replace("\n", "\r\n"));

        NodePool pool = pools.others().getFirst();
        assertThat(pools.defaultPool()).isEqualTo(DEFAULT);
        assertThat(pools.nodes()).isEqualTo(15);
        assertThat(pool.nodeNames()).startsWith("gpu-us-east-1a-000", "gpu-us-east-1b-001", "gpu-us-east-1a-002");
        assertThat(pool.template()).isEqualTo(new NodeTemplate(
                Map.of("cpu", "500m", "memory", "1536Mi", "pods", "250", "nvidia.com/gpu", "8", "hugepages-2Mi", "1Gi"),
                List.of(new Devices("gpu.example.com", "gpu", 2,
                        Map.of("model", new Devices.Attribute("string", "H100"), "cores",
                                new Devices.Attribute("int", 132L), "mig", new Devices.Attribute("bool", true),
                                "driverVersion", new Devices.Attribute("version", "1.2.0"), "serial",
                                new Devices.Attribute("string", "7"), "cc", new Devices.Attribute("string", "9.0")),
                        Map.of("memory", "80Gi"))),
                Map.of("release", "1.10", "spot", "yes", "node-role.kubernetes.io/worker", ""),
                List.of(new Taint("gpu", "true", Taint.Effect.NO_SCHEDULE),
                        new Taint("example.com/slow", "", Taint.Effect.PREFER_NO_SCHEDULE)),
                List.of("us-east-1a", "us-east-1b"), "east", "arm64", "windows", "v1.30.0", Duration.ofSeconds(90)));
    }

    @Test
    void readsWhatItWrites() {
        NodePools pools = parse(EVERY_FIELD + "- {name: default, labels: {a: 'null'}, zones: 2}\n");

        assertThat(NodePools.parse("written", pools.fileText(), DEFAULT)).isEqualTo(pools);
    }

    @Test
    void poolsShareFieldsThroughMergeKeys() {
        StringBuilder list = new StringBuilder("- &first {name: p, count: 1, resources: {cpu: 4}}\n");
        for (int i = 0; i < 100; i++) {
            list.append("- {<<: *first, name: p").append(i).append(", count: 2}\n");
        }

        NodePools pools = parse(list.toString());

        assertThat(pools.nodes()).isEqualTo(211);
        assertThat(pools.others()).allMatch(pool -> pool.template().resources().equals(Map.of("cpu", "4")));
    }

    @Test
    void theDefaultPoolTakesWhatItOmitsFromTheFlags() {
        assertThat(parse("- {name: default, zones: 2}").defaultPool().nodeNames()).hasSize(10).startsWith("node-0");
        assertThat(parse("- {name: default, count: 3}").nodes()).isEqualTo(3);
        assertThat(parse("")).isEqualTo(NodePools.of(DEFAULT));
    }

    @Test
    void scalingKeepsTheZonesOfTheRemainingNodesAndChecksTheNames() {
        NodePools pools = parse("- {name: a, count: 4, zones: 3}\n- {name: b, count: 1, namePattern: 'node-1{index}'}");

        NodePool grown = pools.withCount("a", 7, "scale").named("a").orElseThrow();

        assertThat(grown.nodeNames()).startsWith("a-0", "a-1", "a-2", "a-3").hasSize(7);
        assertThat(List.of(0, 1, 2, 3, 6)).map(grown.template()::zone).containsExactly("zone-a", "zone-b", "zone-c",
                "zone-a", "zone-a");
        assertThatIllegalArgumentException().isThrownBy(() -> pools.withCount("default", 11, "scale")).withMessage(
                "scale: namePattern of pool 'b': the node name 'node-10' is also used by pool 'default'; choose another namePattern");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            us-east-1a, us-east-1b         | us-east-1
            europe-west4-a, europe-west4-b | europe-west4
            us-east-1a, us-west-2a         | region-1
            zone-a, zone-b                 | region-1
            """)
    void theRegionFollowsFromTheZones(String zones, String region) {
        assertThat(parse("- {name: a, count: 1, zones: [" + zones + "]}").others().getFirst().template()
                .regionOfZones()).isEqualTo(region);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            resource: {cpu: 1}                         | resource: unknown field; known fields: name, count,
            count: 2                                   | count: is given twice
            resources: [cpu]                           | resources: must be a mapping
            resources: {memory: 64GB}                  | resources.memory: '64GB' is not valid: must be a quantity
            resources: {memory: 512m}                  | resources.memory: '512m' is not valid: must be a whole number
            resources: {memory: 1e30}                  | resources.memory: '1e30' is not valid
            resources: {memory: }                      | resources.memory: is required
            resources: {cpu: 0}                        | resources.cpu: '0' is not valid: must be greater than 0
            resources: {cpu: -1}                       | resources.cpu: '-1' is not valid
            resources: {cpu: 1n}                       | resources.cpu: '1n' is not valid: must be a multiple of 1m
            resources: {pods: 40000}                   | resources.pods: '40000' is not valid
            resources: {gpu: 1}                        | resources.gpu: 'gpu' is not valid: must be cpu, memory
            resources: {nvidia.com/gpu: 0.5}           | resources.nvidia.com/gpu: '0.5' is not valid: must be a whole
            resources: {kubernetes.io/gpu: 1}          | resources.kubernetes.io/gpu: 'kubernetes.io/gpu' is not valid
            labels: {'a b': c}                         | labels.a b: 'a b' is not valid
            labels: {a: 'b c'}                         | labels.a: 'b c' is not valid
            labels: {a: [b]}                           | labels.a: must be a single value
            labels: {kubernetes.io/arch: arm64}        | labels.kubernetes.io/arch: is set by the field architecture
            labels: {myriad.io/simulated: 'false'}     | labels.myriad.io/simulated: is set on all
            taints: [gpu]                              | taints[0]: 'gpu' is not valid: must be KEY=VALUE:EFFECT
            taints: ['gpu:Never']                      | taints[0]: 'Never' is not valid: must be one of NoSchedule
            taints: [{key: gpu}]                       | taints[0].effect: is required
            taints: ['a=1:NoExecute', 'a=2:NoExecute'] | taints[1]: another taint has the same key and effect
            zones: [a, a]                              | zones[1]: 'a' is not valid: is given twice
            zones: a,b                                 | zones: 'a,b' is not valid: must be a list
            zones: 0                                   | zones: '0' is not valid
            architecture: x86_64                       | architecture: 'x86_64' is not valid: must be one of amd64
            os: Linux                                  | os: 'Linux' is not valid
            kubeletVersion: latest                     | kubeletVersion: 'latest' is not valid
            readyAfter: 30                             | readyAfter: '30' is not valid: must be a duration
            readyAfter: -1s                            | readyAfter: '-1s' is not valid
            namePattern: gpu                           | namePattern: 'gpu' is not valid: must contain {index}
            namePattern: 'a{index}{index}'             | namePattern: 'a{index}{index}' is not valid
            namePattern: 'GPU_{index}'                 | namePattern: 'GPU_{index}' is not valid: a node name
            namePattern: '{zone}-{index}'              | namePattern: '{zone}-{index}' is not valid: {zone} needs
            namePattern: 'node-{index}'                | namePattern: the node name 'node-0' is also used by pool 'default'
            devices: [{count: 1}]                      | devices[0].driver: is required
            devices: [{driver: a.b, count: 0}]         | devices[0].count: '0' is not valid
            devices: [&d {driver: a, count: 1}, *d]    | devices[1]: other devices of this driver are named 'a' too
            devices: [{driver: a, count: 1, attributes: {a-b: 1}}]          | devices[0].attributes.a-b: 'a-b' is not valid
            devices: [{driver: a, count: 1, attributes: {v: {version: 1}}}] | devices[0].attributes.v.version: '1' is not
            devices: [{driver: a, count: 1, attributes: {v: {}}}]           | devices[0].attributes.v: must be a value
            devices: [{driver: a, count: 1, capacity: {memory: much}}]      | devices[0].capacity.memory: 'much' is not
            """)
    void aWrongFieldIsNamedWithFileAndLine(String field, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse("- name: a\n  count: 1\n  " + field))
                .withMessageStartingWith("pools.yaml:6: pools[0]." + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            [{count: 1}]                                       | pools[0].name: is required
            [{name: A, count: 1}]                              | pools[0].name: 'A' is not valid
            [{name: a}]                                        | pools[0].count: is required
            [{name: a, count: -1}]                             | pools[0].count: '-1' is not valid
            [{name: a, count: 1}, {name: a, count: 1}]         | pools[1].name: another pool is named 'a' too
            [{name: a, count: 60000}, {name: b, count: 60000}] | pools[1].count: the pools have 120010 nodes together
            [{name: node, count: 1}]                           | pools[0].namePattern: the node name 'node-0' is also
            {name: a}                                          | pools: must be a list
            [&a {<<: *a}]                                      | pools[0]: has more than 16 levels of merge keys
            """)
    void aWrongListIsNamedWithFileAndField(String list, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> parse("  " + list)).withMessageStartingWith("pools.yaml:")
                .withMessageContaining(message);
    }

    @Test
    void aFileOfAnotherKindIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> NodePools.parse("a.yaml", HEADER.replace("NodePools", "Cluster") + "nodes: 1", DEFAULT))
                .withMessage("a.yaml:2: kind: 'Cluster' is not valid: must be NodePools");
        assertThatIllegalArgumentException().isThrownBy(() -> NodePools.parse("a.yaml", "", DEFAULT))
                .withMessageStartingWith("a.yaml: must be one document");
    }
}
