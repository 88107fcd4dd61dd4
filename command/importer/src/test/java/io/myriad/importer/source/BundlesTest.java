package io.myriad.importer.source;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.importer.copy.Copy;
import io.myriad.importer.copy.Gaps;
import io.myriad.importer.copy.Key;
import io.myriad.importer.copy.StoreValues;
import io.myriad.terminal.UserError;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class BundlesTest {
    private static final String BUDGET = "PodDisruptionBudget.policy";
    private static final String NODE = "{\"metadata\": {\"name\": \"a\", \"resourceVersion\": \"1\"}}";
    private static final String POD = """
            {"metadata": {"name": "p", "namespace": "shop"}, "spec": {"nodeName": "a", "containers": [{"name": "c"}]},
             "status": {"phase": "Running", "podIP": "***HIDDEN***", "startTime": "***HIDDEN***"}}""";
    private static final String SECRET = """
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s", "namespace": "shop"},
             "data": {"a": "Y29uZmlkZW50aWFs", "b": "***HIDDEN***"}}""";
    private static final String EMPTY_LIST = "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": []}";

    static final Map<String, String> SUPPORT_BUNDLE = Map.of(
            "b/cluster-resources/nodes.json", "[" + NODE + "]",
            "b/cluster-resources/pods/shop.json", "{\"metadata\": {}, \"items\": [" + POD + "]}",
            "b/cluster-resources/pod-disruption-budgets/shop.json", "[]",
            "b/cluster-resources/groups.json", "[{\"name\": \"apps\"}]",
            "b/cluster-resources/secrets/shop.json", "[" + SECRET + "]",
            "b/cluster-resources/custom-resource-definitions.json",
            """
                    {"items": [{"metadata": {"name": "disks.example.com"}, "spec": {"group": "example.com",
                     "scope": "Namespaced", "names": {"kind": "Disk", "plural": "disks"}, "versions": [{"name": "v1"}]}}]}""",
            "b/cluster-resources/custom-resources/disks.example.com/shop.yaml", """
                    - apiVersion: example.com/v1
                      kind: Disk
                      metadata: {name: d, namespace: shop}
                      status:
                        ip: ***HIDDEN***
                        tcp://***HIDDEN***:10000: a
                        tcp://***HIDDEN***:10000: b
                    """,
            "b/run/events.json", "{\"metadata\": {}, \"items\": [{\"metadata\": {\"name\": \"e\"}}]}",
            "b/host/broken.json", "{\"a\": ");
    static final Map<String, String> MUST_GATHER = Map.of(
            "image/cluster-scoped-resources/core/nodes/a.yaml",
            "{apiVersion: v1, kind: Node, metadata: {name: a}, status: {nodeInfo: {machineID: 0000}}}",
            "image/namespaces/shop/core/pods.yaml", "{apiVersion: v1, kind: PodList, items: [" + POD + "]}",
            "image/namespaces/shop/pods/p/p.yaml", POD,
            "image/namespaces/shop/pods/p/c/c/logs/current.log", "started",
            "image/namespaces/shop/core/secrets.yaml", "{apiVersion: v1, kind: SecretList, items: [" + SECRET + "]}",
            "image/etcd_info/member_list.json", "{\"members\": ");
    static final Map<String, String> INSIGHTS = Map.of("config/id", "1", "config/node/a.json", NODE,
            "config/pod/shop/p.json", POD, "config/ingress.json", "{\"metadata\": {\"name\": \"cluster\"}}",
            "config/secrets/shop/s/data.json", "{\"a\": \"confidential\"}");
    static final Map<String, String> BACKUP = Map.of("metadata/version", "1",
            "resources/nodes/cluster/a.json", NODE, "resources/nodes/v1-preferredversion/cluster/a.json", NODE,
            "resources/pods/v1-preferredversion/namespaces/shop/p.json", POD,
            "resources/secrets/namespaces/shop/s.json", SECRET);
    static final String BACKUP_SPEC = """
            {"spec": {"includedNamespaces": ["shop"], "excludedResources": ["pvc"], "labelSelector": {"matchLabels": {"a": "b"}}}}""";

    @TempDir
    Path directory;

    static Stream<Map<String, String>> exports() {
        return Stream.of(SUPPORT_BUNDLE, MUST_GATHER, INSIGHTS, BACKUP);
    }

    @ParameterizedTest
    @MethodSource("exports")
    void readsExportsPackedOrNot(Map<String, String> files) throws IOException {
        for (Copy copy : List.of(Bundles.read(Bundles.write(directory, files)), Bundles.read(Bundles.tar(files)),
                Bundles.read(Bundles.gzip(Bundles.tar(files))), Bundles.read(Bundles.zip(files)))) {
            assertThat(copy.report().taken()).containsEntry("Node", 1).containsEntry("Pod", 1);
            assertThat(copy.objects().tree(new Key(Key.POD, "shop", "p")).at("/status/podIP").asString())
                    .isEqualTo("198.18.0.1");
            assertThat(copy.gaps().all()).isEmpty();
            assertThat(copy.gaps().isModel()).isFalse();
            assertThat(copy.report() + StoreValues.of(copy.objects()).values().stream()
                    .map(value -> new String(value, UTF_8)).collect(Collectors.joining()))
                    .doesNotContain("confidential", "Y29uZmlkZW50aWFs", "duplicates");
        }
    }

    @Test
    void repairsMaskedValues() throws IOException {
        Copy copy = Bundles.read(Bundles.tar(SUPPORT_BUNDLE));

        assertThat(copy.objects().tree(new Key("Disk.example.com", "shop", "d")).path("status")).hasSize(3);
        assertThat(copy.objects().tree(new Key("Secret", "shop", "s")).at("/data/b").asString())
                .isEqualTo("cGxhY2Vob2xkZXI=");
    }

    @Test
    void theErrorsOfACollectorAreGaps() throws IOException {
        Map<String, String> files = new HashMap<>(SUPPORT_BUNDLE);
        files.put("b/cluster-resources/pod-disruption-budgets-errors.json", "{\"bank\": \"pdb is forbidden: User\"}");
        files.put("b/cluster-resources/pvs-errors.json", "[\"timeout\"]");
        files.put("b/cluster-resources/events-errors.json", "[\"timeout\"]");
        files.put("b/cluster-resources/auth-cani-list-errors.json", "[\"timeout\"]");
        files.put("b/cluster-resources/auth-cani-list/shop.json", "[]");
        files.put("b/cluster-resources/custom-resources/custom-resources-errors.json",
                "{\"disks.example.com\": \"timeout\"}");
        Copy copy = Bundles.read(Bundles.tar(files));

        assertThat(Bundles.gaps(copy)).containsExactlyInAnyOrder("FORBIDDEN " + BUDGET + " bank",
                "UNAVAILABLE PersistentVolume", "UNAVAILABLE Disk.example.com");
        assertThat(copy.gaps().wasRead(BUDGET)).isTrue();
        assertThat(copy.gaps().wasRead(Key.VOLUME)).isFalse();
        assertThat(copy.gaps().limitedTo()).containsExactly("The support bundle covers only some namespaces.");
    }

    @Test
    void theSpecOfABackupTellsWhatItCovers() throws IOException {
        Files.write(directory.resolve("nightly.tar.gz"), Bundles.gzip(Bundles.tar(BACKUP)));
        Copy copy = Bundles.read(Bundles.write(directory, Map.of("velero-backup.json", BACKUP_SPEC)));

        assertThat(copy.report().taken()).containsEntry("Pod", 1);
        assertThat(Stream.of(BUDGET, Key.CLAIM, Key.STORAGE_CLASS).filter(copy.gaps()::wasRead))
                .containsExactly(BUDGET);
        assertThat(copy.gaps().limitedTo()).hasSize(2).contains("The backup has only the namespaces shop.");
    }

    @Test
    void aFileThatCannotBeUsedIsAGap() throws IOException {
        Copy copy = Bundles.read(Bundles.write(directory, Map.of("nodes.json", "[" + NODE + "]",
                "pdb.json", "{\"items\": [confidential", "other.yaml", "a: [",
                "configmaps.yaml", "apiVersion: v1\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: cut}}",
                "kustomization.yaml", "{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization}",
                "notes.txt", "text")));

        assertThat(copy.report().taken()).isEqualTo(Map.of("Node", 1));
        assertThat(Bundles.gaps(copy)).containsExactlyInAnyOrder("SKIPPED_FILE " + BUDGET, "SKIPPED_FILE",
                "SKIPPED_FILE ConfigMap");
        assertThat(copy.gaps().all().toString()).contains("pdb.json:1").doesNotContain("confidential");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pdb.json", "poddisruptionbudgets.policy.yaml", "pod-disruption-budgets/ns.json",
            "shop/poddisruptionbudgets.json"})
    void anEmptyListShowsThatTheResourceOfItsFileWasRead(String file) throws IOException {
        Gaps gaps = Bundles.read(Bundles.write(directory, Map.of("nodes.json", NODE, file, EMPTY_LIST, "pvc.json", "",
                "dump.json", "{\"apiVersion\": \"apps/v1\", \"kind\": \"DaemonSetList\", \"items\": null}"))).gaps();

        assertThat(Stream.of(BUDGET, Key.NODE, Key.DAEMON_SET, Key.CLAIM, "Namespace").filter(gaps::wasRead))
                .containsExactly(BUDGET, Key.NODE, Key.DAEMON_SET);
    }

    @Test
    void refusesATruncatedArchive() throws IOException {
        byte[] tar = Bundles.tar(BACKUP);
        byte[] compressed = Bundles.gzip(tar);
        byte[] zip = Bundles.zip(BACKUP);
        for (byte[] cut : List.of(Arrays.copyOf(tar, 1_024), Arrays.copyOf(tar, 1_550),
                Arrays.copyOf(compressed, compressed.length - 4), Arrays.copyOf(zip, zip.length / 2))) {
            assertThatThrownBy(() -> Bundles.read(cut)).isInstanceOf(UserError.class)
                    .hasMessageMatching("dump.*: the archive is truncated.*");
        }
    }

    @Test
    void pointsToTheFlagForSnapshots() {
        assertThatThrownBy(() -> Bundles.read(Bundles.zip(Map.of("snapshot.json", "{}", "store.db", ""))))
                .hasMessageContaining("--from-snapshot");
    }
}
