package io.myriad.local.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.model.pool.NodePool;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

final class PoolSettingsTest {
    private static final String HEADER = "apiVersion: config.myriad.io/v1alpha1\nkind: Cluster\n";
    private static final String GPU = "pools:\n- {name: gpu, count: 2, resources: {nvidia.com/gpu: 8}}\n";

    @TempDir
    private Path directory;

    private ClusterSize size(String config, Map<Setting, String> flags, PoolSettings.Change... changes)
            throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), HEADER + config);
        return ClusterSettings.resolve(flags, Map.of(), Optional.of(file), ConfigFile.NONE, List.of(changes)).size();
    }

    private static List<Integer> counts(ClusterSize size) {
        return size.pools().all().stream().map(NodePool::count).toList();
    }

    @Test
    void theDefaultPoolIsEmptyIfOnlyOthersAreDefined() throws IOException {
        assertThat(counts(size(GPU, Map.of()))).containsExactly(0, 2);
        assertThat(counts(size(GPU + "nodes: 3", Map.of()))).containsExactly(3, 2);
        assertThat(counts(size(GPU + "- {name: default, zones: 2}", Map.of()))).containsExactly(10, 2);
        assertThat(counts(size(GPU + "- {name: default, count: 4}", Map.of()))).containsExactly(4, 2);
        assertThat(counts(size(GPU + "- {name: default, count: 4}", Map.of(Setting.NODES, "5")))).containsExactly(5, 2);
        assertThat(counts(size("pools: []", Map.of()))).containsExactly(10);
    }

    @Test
    void flagsAreMergedIntoTheDefaultPool() throws IOException {
        ClusterSize size = size("pools: [{name: default, resources: {cpu: 4, memory: 8Gi}}]", Map.of(),
                new PoolSettings.Change("--node-cpu", "resources", Map.of("cpu", "8")));

        assertThat(size.pools().defaultPool().template().resources()).isEqualTo(Map.of("cpu", "8", "memory", "8Gi"));
    }

    @Test
    void aFileOfPoolsLoadsAsWindowsSavesIt() throws IOException {
        Files.writeString(directory.resolve("pools.yaml"),
                ("\uFEFF" + HEADER.replace("Cluster", "NodePools") + GPU).replace("\n", "\r\n"));

        assertThat(counts(size("pools: pools.yaml", Map.of()))).containsExactly(0, 2);
    }

    @Test
    void aCloneKeepsThePoolsOfItsSnapshot() throws IOException {
        ClusterSize size = size(GPU + "nodes: 3", Map.of());
        ConfigFile saved = new ConfigFile(size.values(), ExtraFlags.NONE,
                Optional.of(new PoolSettings(size.pools(), "")));

        assertThat(ClusterSettings.resolve(Map.of(), Map.of(), Optional.empty(),
                ConfigFile.parse(directory.resolve("saved.yaml"), saved.text()), List.of()).size()).isEqualTo(size);
    }

    @Test
    void simulatorsRunInProcessesOfTheirOwnAndEvenWithoutNodes() throws IOException {
        assertThat(size("nodes: 0", Map.of()).simulators()).isOne();
        assertThat(size("simulators: 2", Map.of()).inOneProcess()).isFalse();
        assertThat(size("simulators: 0", Map.of()).nodes()).isZero();
    }

    @Test
    void contradictionsAreRejected() {
        assertRejected(GPU + "simulators: 0", "needs a simulator");
        assertRejected("nodes: 2\npools: [{name: default, count: 3}]", "cluster.yaml: nodes: differs from the count");
        assertRejected("nodes: 2\npools: [{name: node, count: 3}]",
                "cluster.yaml: namePattern of pool 'node': the node name 'node-0' is also used by pool 'default'");
        assertRejected("nodes: 99999\n" + GPU, "cluster.yaml: count of pool 'gpu': the pools have 100001 nodes");
        assertRejected(GPU.replace("8", "eight"), "cluster.yaml:4: pools[0].resources.nvidia.com/gpu: 'eight'");
    }

    private void assertRejected(String config, String message) {
        assertThatExceptionOfType(UserError.class).isThrownBy(() -> size(config, Map.of()))
                .withMessageContaining(message);
    }
}
