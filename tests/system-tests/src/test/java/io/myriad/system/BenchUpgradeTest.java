package io.myriad.system;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code myriad bench upgrade} on a small cluster. Its exit code says that all counts are zero. */
@Tag("long")
class BenchUpgradeTest {
    @TempDir
    static Path home;

    @Test
    void measuresAnUpgradeACommandAndKills() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "upgrade-test", "--stores=3", "--apiservers=2",
                "--controllers=2", "--schedulers=2", "--nodes=5")) {
            assertThat(bench(cluster, "--pods=20", "--total=2000")).contains("upgrade, store-3 ready", "memory, peak")
                    .containsPattern("fill, objects afterwards +2,\\d{3} ").doesNotContain("unknown");
            assertThat(bench(cluster, "--pods=0", "--command=true")).containsPattern("leader, store +unknown");
            assertThat(bench(cluster, "--pods=20", "--kill")).contains("store-3 redundant after losing its data");
        }
    }

    private static String bench(TestCluster cluster, String... flags) throws Exception {
        return new MyriadCommand(home).run(Stream.concat(
                Stream.of("bench", "upgrade", "--linger=1s", "--kubeconfig=" + cluster.kubeconfigFile()),
                Stream.of(flags)).toArray(String[]::new));
    }
}
