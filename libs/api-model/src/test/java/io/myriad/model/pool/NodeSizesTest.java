package io.myriad.model.pool;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class NodeSizesTest {
    private static List<String> warnings(String fields, Map<String, String> defaults) {
        return NodeSizes.warnings(NodePools.parse("pools.yaml",
                "apiVersion: config.myriad.io/v1alpha1\nkind: NodePools\npools: [{name: a, count: 1, " + fields + "}]",
                NodePoolsTest.DEFAULT).others(), defaults);
    }

    @ParameterizedTest
    @CsvSource({"memory: 16, only 16 bytes of memory", "memory: 16384, only 16384 bytes",
            "memory: 16000m, only 16 bytes",
            "memory: 64M, only 64000000 bytes", "memory: 65536Gi, 64Ti of memory", "cpu: 4000, 4000 cores",
            "cpu: 4m, 0.004 cores", "cpu: 4Gi, 4294967296 cores", "ephemeral-storage: 100, only 100 bytes",
            "hugepages-2Mi: 512, only 512 bytes", "nvidia.com/gpu: 80Gi, 85899345920 of nvidia.com/gpu"})
    void warnsOfAWrongUnit(String resource, String warning) {
        assertThat(warnings("resources: {" + resource + "}", Map.of())).singleElement().asString()
                .startsWith("each node of pool 'a' has " + warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory: 17179869184", "memory: 512Mi", "memory: 24Ti", "cpu: 500m", "cpu: 448",
            "hugepages-1Gi: 0", "hugepages-2Mi: 4Mi", "hugepages-x.io/a: 1", "example.com/bandwidth: 10G", "pods: 1"})
    void acceptsPlausibleSizes(String resource) {
        assertThat(warnings("resources: {" + resource + "}", Map.of())).isEmpty();
    }

    @Test
    void checksDevicesAndTheDefaultsThatApply() {
        assertThat(warnings("devices: [{driver: gpu.example.com, count: 1, capacity: {memory: 80}}]", Map.of()))
                .singleElement().asString().startsWith("each device 'gpu' of pool 'a' has only 80 bytes");
        assertThat(warnings("resources: {cpu: 4}", Map.of("cpu", "4000", "memory", "16"))).singleElement().asString()
                .contains("16 bytes");
    }

    @ParameterizedTest
    @CsvSource({"cpu: 4cores, a number of cores", "memory: 16GB, such as 512Mi", "memory: 16m, m means thousandths",
            "nvidia.com/gpu: two, a whole number", "cpu: -1, must not be negative"})
    void describesTheValuesOfTheResourceInErrors(String resource, String message) {
        assertThatThrownBy(() -> warnings("resources: {" + resource + "}", Map.of())).hasMessageContaining(message);
    }
}
