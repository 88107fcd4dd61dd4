package io.myriad.dashboard.action;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.api.StatusException;
import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.ClusterDirectory;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.JavaCommand;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.Setting;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

final class ScalingTest {
    private static final String NAME = "shop";

    @TempDir
    Path home;
    private Clusters clusters;
    private Cluster cluster;

    @BeforeEach
    void createCluster() throws IOException {
        clusters = Clusters.of(Map.of("MYRIAD_HOME", home.toString()));
        cluster = clusters.create(ClusterSettings.resolve(Map.of(Setting.NAME, NAME), Map.of(), Optional.empty()),
                home.resolve("kubeconfig"), new Random()).cluster();
    }

    @AfterEach
    void deleteCluster() throws IOException {
        clusters.discard(NAME);
    }

    @Test
    void growsThePoolOfALocalCluster() throws Exception {
        startWithoutServices();

        assertThat(localActions().scale("default", "12").nodes()).isEqualTo(12);

        assertThat(clusters.load(NAME).cluster().size().nodes()).isEqualTo(12);
        assertThat(cluster.directory().arguments()).content().contains("--nodes=12");
    }

    @Test
    void refusesAnUnknownPoolAndReleasesTheLock() throws Exception {
        startWithoutServices();
        Actions actions = localActions();

        assertRefused(actions, "gpu", "3", "cluster 'shop' has no pool 'gpu'; it has: default");

        assertThat(actions.scale("default", "11").nodes()).isEqualTo(11);
    }

    @Test
    void refusesTooManyNodes() {
        assertRefused(localActions(), "default", "999999", "nodes: '999999' is not valid");
    }

    @Test
    void refusesAStoppedCluster() {
        assertRefused(localActions(), "default", "3", "cluster 'shop' is not running");
    }

    @Test
    void passesTheArgumentsToAScriptAndReportsItsLastLine() throws IOException {
        Path script = Files.writeString(home.resolve("scale.sh"), "echo starting; echo \"cannot: $*\"; exit 1");

        assertRefused(actions(new ScriptedPools(script)), "gpu", "3", "cannot: 3 --pool=gpu");
    }

    /** Runs an idle process in place of the services, and records that they have applied all future arguments. */
    private void startWithoutServices() throws Exception {
        ClusterDirectory directory = cluster.directory();
        directory.prepare();
        directory.pki().ensureServices(cluster.certificates(), InstantSource.system());
        directory.supervisor().define(Cluster.ALL_IN_ONE, List.of("sleep", "600"));
        directory.supervisor().start();
        Await.until("the process runs", () -> directory.supervisor().process(Cluster.ALL_IN_ONE).isPresent());
        Files.writeString(directory.run().resolve("arguments.applied"), Integer.toString(Integer.MAX_VALUE));
    }

    private Actions localActions() {
        return actions(new LocalPools(home, NAME, new JavaCommand(home.resolve("java"), home), Duration.ZERO));
    }

    /** Scaling uses neither the API client nor the watched nodes. */
    private static Actions actions(Pools pools) {
        return new Actions(null, null, pools);
    }

    private static void assertRefused(Actions actions, String pool, String nodes, String reason) {
        assertThatThrownBy(() -> actions.scale(pool, nodes)).isInstanceOf(StatusException.class)
                .hasMessageStartingWith(reason);
    }
}
