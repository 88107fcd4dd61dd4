package io.myriad.local.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.Setting;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ClustersTest {
    @TempDir
    Path home = Path.of("");

    @Test
    void refusesANewClusterOnAFullDisk() throws Exception {
        Clusters clusters = Clusters.of(Map.of("MYRIAD_HOME", home.toString()));
        clusters.requireSpace(64 << 20);
        assertThatThrownBy(() -> clusters.requireSpace(20 << 20)).isInstanceOf(UserError.class)
                .hasMessage(home + "/clusters: a new cluster needs 64 MiB of disk space, but 20 MiB are available."
                        + " Free some, or set MYRIAD_HOME to a directory on another disk");
    }

    @Test
    void aCopyWithSeveralStoreMembersStartsOnlyWithoutItsOriginal() throws Exception {
        Clusters clusters = Clusters.of(Map.of("MYRIAD_HOME", home.toString()));
        Cluster original = clusters
                .create(ClusterSettings.resolve(Map.of(Setting.STORES, "3"), Map.of(), Optional.empty()),
                        home.resolve("kubeconfig"), new Random())
                .cluster();
        Files.copy(original.directory().state(),
                Files.createDirectory(home.resolve("clusters/copy")).resolve("cluster.yaml"));

        assertThatThrownBy(() -> clusters.adopt(clusters.load("copy"), new Random())).isInstanceOf(UserError.class)
                .hasMessageContaining("would connect to those of 'myriad'");
        assertThat(clusters.load("copy").isCopy()).isTrue();

        clusters.delete("myriad");
        clusters.adopt(clusters.load("copy"), new Random());
        assertThat(clusters.load("copy").isCopy()).isFalse();
        assertThat(clusters.load("copy").cluster().ports()).isEqualTo(original.ports());
    }
}
