package io.myriad.model.pool;

import java.util.List;

import io.myriad.testing.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

class NodePoolsFuzzTest extends FuzzTarget {
    @Override
    protected void accept(byte[] input) {
        NodePools pools;
        try {
            pools = NodePools.parse("pools.yaml", text(input), NodePoolsTest.DEFAULT);
        } catch (IllegalArgumentException invalid) {
            assertThat(invalid.getMessage()).startsWith("pools.yaml");
            return;
        }
        // A cluster stores its pools in this form.
        assertThat(NodePools.parse("written", pools.fileText(), pools.defaultPool())).isEqualTo(pools);
    }

    @Override
    protected List<String> examples() {
        String header = NodePoolsTest.HEADER;
        return List.of(header + NodePoolsTest.EVERY_FIELD, header + "- {name: default, count: 3, zones: 2}",
                header + "- &a {name: a, count: 90000}\n- {<<: [*a, *a], name: b, count: 1}",
                header + "- &a {<<: [*a, *a, *a]}", header + "- {name: a, count: 1, resources: {cpu: 1e999999999}}",
                header + "- {name: a, count: 1, resources: {cpu: 1e-999999999, memory: 0e999999999}}",
                "[".repeat(60_000));
    }
}
