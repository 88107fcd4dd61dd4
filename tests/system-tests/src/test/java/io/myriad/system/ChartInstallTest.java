package io.myriad.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;
import io.myriad.testing.Peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The chart in a cluster without nodes: what Helm itself waits for, and what the API server lets an upgrade change. */
class ChartInstallTest {
    private static final String CHART = MyriadCommand.checkout().resolve("helm/myriad").toString();
    /** Far less than the five minutes for which Helm waits for a hook. */
    private static final Duration AT_ONCE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    @Test
    @Tag("clients")
    void helmWaitsForNoPodAndUpgradesWhatItInstalled() throws Exception {
        try (TestCluster cluster = TestCluster.create(directory, "chart", "--nodes", "0")) {
            installAndUpgrade(cluster.kubeconfigFile());
        }
    }

    @Test
    @Tag("peers")
    void kubeApiserverAcceptsTheSameUpgrades() throws Exception {
        try (RealControlPlane cluster = RealControlPlane.start(directory, "")) {
            installAndUpgrade(cluster.directory().resolve("kubeconfig"));
        }
    }

    private void installAndUpgrade(Path kubeconfig) {
        Program helm = client("helm", kubeconfig).within(AT_ONCE);
        Program kubectl = client("kubectl", kubeconfig);
        assertThat(helm.run("install", "m", CHART)).contains("STATUS: deployed");
        String first = certificatesJob(kubectl);

        assertThat(helm.run("upgrade", "m", CHART, "--reuse-values", "--set", "size=medium", "--set",
                "apiserver.hosts[0]=api.example.com,apiserver.endpoint=192.0.2.10:443,apiserver.replicas=3"))
                .contains("STATUS: deployed");
        assertThat(certificatesJob(kubectl)).isNotEqualTo(first);
        assertThat(kubectl.run("get", "statefulset", "m-myriad-store", "--output",
                "jsonpath={.spec.template.spec.containers[0].resources.requests.cpu}")).isEqualTo("250m");

        Program.Output refused = helm.call("upgrade", "m", CHART, "--reuse-values", "--set", "store.replicas=1");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("store.replicas cannot be lowered from 3");
        refuseWhatLosesDataWithoutTemplates(helm, kubectl);

        assertThat(jobNames(kubectl)).isEqualTo("prefixed");
        // Releases of chart 0.2 have plain job names, and no annotation.
        kubectl.run("annotate", "deployment/m-myriad-apiserver", "myriad.io/job-names-");
        helm.run("upgrade", "m", CHART, "--reuse-values");
        assertThat(jobNames(kubectl)).isEqualTo("plain");
    }

    /** As under Argo CD or in a rollback, no template sees the installed release. */
    private static void refuseWhatLosesDataWithoutTemplates(Program helm, Program kubectl) {
        helm.run("upgrade", "m", CHART, "--reuse-values", "--set", "store.replicas=5");
        Await.until("the policy is in effect", () -> kubectl
                .call("scale", "statefulset/m-myriad-store", "--replicas=3", "--dry-run=server").err()
                .contains("myriad scale cluster"));
        assertThat(helm.call("rollback", "m").err()).contains("would stop voting members");
        String external = helm.run("template", "m", CHART, "--show-only", "templates/apiserver.yaml", "--set",
                "store.external.endpoints={http://etcd.example.com:2379}");
        assertThatThrownBy(() -> kubectl.runWith(external, "apply", "--dry-run=server", "--filename=-"))
                .hasMessageContaining("would lose the store's data");
        helm.run("upgrade", "m", CHART, "--reuse-values", "--set", "store.replicas=5");
    }

    private static String jobNames(Program kubectl) {
        return kubectl.run("get", "deployment/m-myriad-apiserver",
                "--output=jsonpath={.metadata.annotations.myriad\\.io/job-names}");
    }

    private Program client(String name, Path kubeconfig) {
        return new Program(Peers.program(name), directory, Map.of("HOME", directory.toString()), "--kubeconfig",
                kubeconfig.toString(), "--namespace", "default");
    }

    /** The name of the only one there is: a Job cannot be changed, so each upgrade replaces it. */
    private static String certificatesJob(Program kubectl) {
        String names = kubectl.run("get", "jobs", "--output", "name");
        assertThat(names.lines()).hasSize(1);
        return names;
    }
}
