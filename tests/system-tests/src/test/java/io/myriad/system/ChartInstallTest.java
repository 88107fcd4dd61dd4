package io.myriad.system;

import java.nio.file.Path;
import java.time.Duration;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeout;

/** The chart on a real kube-apiserver without any node: what Helm itself waits for, and what that server lets an upgrade change. */
@Tag("peers")
class ChartInstallTest {
    private static final Path CHART = MyriadCommand.checkout().resolve("helm").resolve("myriad");
    /** Far less than the five minutes for which Helm waits for a hook. */
    private static final Duration AT_ONCE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    void helmWaitsForNoPodAndUpgradesWhatItInstalled() throws Exception {
        try (RealControlPlane cluster = RealControlPlane.start(directory, "")) {
            Path kubeconfig = directory.resolve("kubeconfig");
            Release installed = assertTimeout(AT_ONCE, () -> new Helm(CHART).install().withName("m")
                    .withNamespace("default").withKubeConfig(kubeconfig).call());
            assertThat(installed.getStatus()).isEqualTo("deployed");
            String first = certificatesJob(cluster);

            Release upgraded = assertTimeout(AT_ONCE, () -> new Helm(CHART).upgrade().withName("m")
                    .withNamespace("default").withKubeConfig(kubeconfig).reuseValues().set("size", "medium")
                    .set("apiserver.hosts[0]", "api.example.com").set("apiserver.endpoint", "192.0.2.10:443")
                    .set("apiserver.replicas", 3).call());
            assertThat(upgraded.getStatus()).isEqualTo("deployed");
            assertThat(certificatesJob(cluster)).isNotEqualTo(first);
            assertThat(cluster.kubectl().run("get", "statefulset", "m-myriad-store", "--output",
                    "jsonpath={.spec.template.spec.containers[0].resources.requests.cpu}")).isEqualTo("250m");
            assertThatThrownBy(() -> new Helm(CHART).upgrade().withName("m").withNamespace("default")
                    .withKubeConfig(kubeconfig).reuseValues().set("store.replicas", 1).call())
                    .hasMessageContaining("store.replicas cannot be changed after the installation: it is 3");
        }
    }

    /** The name of the only one there is: a Job cannot be changed, so each upgrade replaces it. */
    private static String certificatesJob(RealControlPlane cluster) {
        String names = cluster.kubectl().run("get", "jobs", "--output", "name");
        assertThat(names.lines()).hasSize(1);
        return names;
    }
}
