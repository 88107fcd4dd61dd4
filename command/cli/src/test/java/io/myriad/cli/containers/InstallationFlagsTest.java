package io.myriad.cli.containers;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

import io.myriad.local.cluster.Cluster;
import io.myriad.local.cluster.Clusters;
import io.myriad.local.cluster.ServiceKind;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;

import static org.assertj.core.api.Assertions.assertThat;

/** A local cluster, Compose and the chart give a service the same flags, apart from the listed ones. */
final class InstallationFlagsTest {
    private static final Pattern OWN = Pattern.compile(String.join("|",
            // Addresses, and the names and directories of replicas.
            ".*-(urls|address|port|host)", "(etcd-)?servers", "name", "data-dir", "initial-cluster(-state|-token)?",
            // The time that each load balancer needs to notice a stopping server.
            "shutdown-delay-duration",
            // Only containers have the store's port for metrics, and always accept real nodes.
            "metrics-trusted-ca-file", "allocate-node-cidrs", "cluster-cidr"));

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void agree(ServiceKind kind) throws IOException {
        Map<String, String> local = shared(local(kind));
        assertThat(local).hasSizeGreaterThan(4);

        assertThat(shared(compose(kind))).as("Compose").isEqualTo(local);
        assertThat(shared(chart(kind))).as("the chart").isEqualTo(local);
    }

    private Stream<String> local(ServiceKind kind) throws IOException {
        Cluster cluster = Clusters.of(Map.of("MYRIAD_HOME", directory.toString()))
                .create(new ClusterSettings("myriad", Optional.empty(), new ClusterSize(10, 3, 2, 2, 2, true),
                        Cluster.ADDRESS,
                        false, "", "", ExtraFlags.NONE, Duration.ZERO), directory.resolve("kubeconfig"), new Random())
                .cluster();
        String root = cluster.directory().root().toString();
        return cluster.flags(cluster.components(kind).findFirst().orElseThrow()).stream()
                .map(flag -> flag.replace(root + "/pki", "/pki").replace(root, "/pki"));
    }

    /** Variables have their defaults. */
    private static Stream<String> compose(ServiceKind kind) throws IOException {
        return ComposeFileTest.read("docker-compose.yml").path("services")
                .path(kind == ServiceKind.HOLLOW_NODES ? kind.key() : kind.key() + "-1").path("command").valueStream()
                .map(flag -> flag.asString().replaceAll("\\$\\{\\w+(?::-([^}]*)|:\\+.*)}", "$1"));
    }

    private Stream<String> chart(ServiceKind kind) throws IOException {
        return new RenderedChart(directory).objects("default", "")
                .get((kind == ServiceKind.STORE ? "StatefulSet" : "Deployment") + " myriad-" + kind.key())
                .at("/spec/template/spec/containers/0/args").valueStream().map(JsonNode::asString);
    }

    /** Returns the values by name. An empty value stands for the flag's default. */
    private static Map<String, String> shared(Stream<String> flags) {
        return flags.map(flag -> (flag.contains("=") ? flag : flag + "=true").substring(2).split("=", 2))
                .filter(flag -> !flag[1].isEmpty() && !OWN.matcher(flag[0]).matches())
                .collect(Collectors.toMap(flag -> flag[0], flag -> flag[1]));
    }
}
