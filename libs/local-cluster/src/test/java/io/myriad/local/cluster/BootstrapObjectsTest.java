package io.myriad.local.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import io.myriad.api.version.KubernetesVersion;

import static org.assertj.core.api.Assertions.assertThat;

final class BootstrapObjectsTest {
    @TempDir
    private Path directory;

    @Test
    void tellNodesWhichClusterTheyJoin() throws Exception {
        Pki pki = new Pki(directory);
        pki.ensureServices(new Pki.Request(List.of(), List.of(), "https://192.0.2.7:6443", "myriad-test"),
                InstantSource.system());
        Path file = directory.resolve(BootstrapObjects.FILE);

        BootstrapObjects.write(file, pki, KubernetesVersion.LATEST, "https://192.0.2.7:6443", ServiceRange.DEFAULT,
                true, false);

        String info = Files.readAllLines(file).stream().filter(line -> line.contains("\"name\":\"cluster-info\""))
                .findFirst().orElseThrow();
        assertThat(info).contains("\"update\":true,");
        Map<String, Map<String, Map<String, String>>> row = new Yaml().load(info);
        Map<String, List<Map<String, Object>>> kubeconfig = new Yaml()
                .load(row.get("object").get("data").get("kubeconfig"));
        assertThat(kubeconfig.get("clusters")).containsExactly(Map.of("name", "", "cluster", Map.of(
                "server", "https://192.0.2.7:6443", "certificate-authority-data",
                Base64.getEncoder().encodeToString(Files.readAllBytes(pki.certificate(Pki.Authority.CLUSTER))))));
    }

    @Test
    void defineStagesOnlyInAClusterWithASimulator() throws Exception {
        Pki pki = new Pki(directory);
        pki.ensureServices(new Pki.Request(List.of(), List.of(), "https://192.0.2.7:6443", "myriad-test"),
                InstantSource.system());
        Path file = directory.resolve(BootstrapObjects.FILE);

        BootstrapObjects.write(file, pki, KubernetesVersion.LATEST, "https://192.0.2.7:6443", ServiceRange.DEFAULT,
                false, false);
        assertThat(file).content().doesNotContain("CustomResourceDefinition");

        BootstrapObjects.write(file, pki, KubernetesVersion.LATEST, "https://192.0.2.7:6443", ServiceRange.DEFAULT,
                false, true);
        assertThat(Files.readAllLines(file).getLast()).contains("\"optional\":true",
                "\"name\":\"stages.kwok.x-k8s.io\"", "last-applied-configuration");
    }
}
