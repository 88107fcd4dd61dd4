package io.myriad.local.cluster;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.myriad.api.version.KubernetesVersion;
import io.myriad.local.cluster.Cluster.ProcessSpec;
import io.myriad.local.settings.ClusterSettings;
import io.myriad.local.settings.ClusterSize;
import io.myriad.local.settings.ExtraFlags;
import io.myriad.model.pool.NodePools;
import io.myriad.terminal.UserError;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

final class ClusterTest {
    private static final Random RANDOM = new Random(1);

    @TempDir
    private Path home;

    @Test
    void oneOfEachRunsInOneProcess() throws Exception {
        Cluster cluster = create("one", new ClusterSize(10, 1, 1, 1, 1, false)).cluster();

        assertThat(cluster.processes()).singleElement().satisfies(process -> {
            assertThat(process.name()).isEqualTo("all-in-one");
            assertThat(process.arguments()).containsExactly("--arguments=" + cluster.directory().arguments(),
                    "--myriad.management.token-file=" + cluster.directory().managementToken());
            assertThat(process.components()).extracting(Component::name).containsExactly("store", "apiserver",
                    "controller",
                    "scheduler", "hollow-nodes");
        });
        assertThat(cluster.stopOrder()).containsExactly(List.of("all-in-one"));
    }

    @Test
    void moreThanOneRunInAProcessEach() throws Exception {
        Cluster cluster = create("ha", new ClusterSize(10, 3, 2, 2, 2, false)).cluster();

        assertThat(cluster.processes()).extracting(ProcessSpec::name).containsExactly("store-1", "store-2", "store-3",
                "apiserver-1", "apiserver-2", "controller-1", "controller-2", "scheduler-1", "scheduler-2",
                "hollow-nodes", "load-balancer");
        assertThat(cluster.stopOrder()).containsExactly(
                List.of("controller-1", "controller-2", "scheduler-1", "scheduler-2", "hollow-nodes"),
                List.of("apiserver-1", "apiserver-2"), List.of("store-1", "store-2", "store-3"));
    }

    @Test
    void whatIsNotAskedForIsNotThere() throws Exception {
        Cluster cluster = create("bare", new ClusterSize(0, 1, 1, 0, 0, true)).cluster();

        assertThat(cluster.processes()).extracting(ProcessSpec::name).containsExactly("store", "apiserver");
        assertThat(cluster.processes()).extracting(ProcessSpec::mainClass).containsExactly(
                "io.myriad.store.StoreApplication",
                "io.myriad.apiserver.ApiserverApplication");
    }

    @Test
    void givesStoresTheFlagsOfEtcd() throws Exception {
        Cluster cluster = create("ha", new ClusterSize(0, 3, 1, 0, 0, false)).cluster();
        Component second = cluster.component("store-2").orElseThrow();
        String pki = cluster.directory().pki().directory().toString();
        int client = cluster.port(second, Port.CLIENT);
        int peer = cluster.port(second, Port.PEER);

        assertThat(cluster.flags(second)).containsExactly("--name=store-2",
                "--data-dir=" + cluster.directory().data() + "/store-2",
                "--listen-client-urls=https://127.0.0.1:" + client,
                "--advertise-client-urls=https://127.0.0.1:" + client,
                "--listen-peer-urls=https://127.0.0.1:" + peer,
                "--initial-advertise-peer-urls=https://127.0.0.1:" + peer,
                "--initial-cluster=store-1=" + peerUrl(cluster, "store-1") + ",store-2=" + peerUrl(cluster, "store-2")
                        + ",store-3="
                        + peerUrl(cluster, "store-3"),
                "--initial-cluster-state=new", "--initial-cluster-token=myriad-ha",
                "--cert-file=" + pki + "/etcd/server.crt",
                "--key-file=" + pki + "/etcd/server.key", "--trusted-ca-file=" + pki + "/etcd/ca.crt",
                "--client-cert-auth=true",
                "--peer-cert-file=" + pki + "/etcd/peer.crt", "--peer-key-file=" + pki + "/etcd/peer.key",
                "--peer-trusted-ca-file=" + pki + "/etcd/ca.crt", "--peer-client-cert-auth=true",
                "--value-cache-bytes=4194304", "--quota-reserve-percent=10", "--feature-gates=LeaseCheckpoint=true",
                "--management-port=" + cluster.port(second, Port.MANAGEMENT), "--rejoin-when-empty=true",
                "--corrupt-check-time=1m");
    }

    @Test
    void givesApiServersTheFlagsOfKubeApiserver() throws Exception {
        Cluster cluster = create("one", new ClusterSize(0, 1, 1, 0, 0, false)).cluster();
        Component server = cluster.component("apiserver").orElseThrow();
        String pki = cluster.directory().pki().directory().toString();

        assertThat(cluster.flags(server)).containsExactly(
                "--etcd-servers=in-process://127.0.0.1:"
                        + cluster.port(cluster.component("store").orElseThrow(), Port.CLIENT),
                "--etcd-cafile=" + pki + "/etcd/ca.crt", "--etcd-certfile=" + pki + "/apiserver-etcd-client.crt",
                "--etcd-keyfile=" + pki + "/apiserver-etcd-client.key", "--bind-address=127.0.0.1",
                "--secure-port=" + cluster.port(server, Port.SECURE), "--advertise-address=127.0.0.1",
                "--tls-cert-file=" + pki + "/apiserver.crt", "--tls-private-key-file=" + pki + "/apiserver.key",
                "--client-ca-file=" + pki + "/ca.crt",
                "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                "--service-account-key-file=" + pki + "/sa.pub",
                "--service-account-signing-key-file=" + pki + "/sa.key",
                "--requestheader-client-ca-file=" + pki + "/front-proxy-ca.crt",
                "--requestheader-allowed-names=front-proxy-client", "--requestheader-username-headers=X-Remote-User",
                "--requestheader-group-headers=X-Remote-Group", "--requestheader-extra-headers-prefix=X-Remote-Extra-",
                "--proxy-client-cert-file=" + pki + "/front-proxy-client.crt",
                "--proxy-client-key-file=" + pki + "/front-proxy-client.key",
                "--kubelet-certificate-authority=" + pki + "/ca.crt",
                "--kubelet-client-certificate=" + pki + "/apiserver-kubelet-client.crt",
                "--kubelet-client-key=" + pki + "/apiserver-kubelet-client.key",
                "--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname",
                "--service-cluster-ip-range=10.96.0.0/16", "--authorization-mode=Node,RBAC", "--allow-privileged=true",
                "--enable-bootstrap-token-auth=true", "--simulated-metrics=true",
                "--managed-encryption-config=" + pki + "/encryption.yaml",
                "--bootstrap-objects=" + cluster.directory().root() + "/bootstrap-objects.jsonl",
                "--management-port=" + cluster.port(server, Port.MANAGEMENT), "--endpoint-reconciler-type=lease");
    }

    @Test
    void realNodesGetAddressesForTheirPods() throws Exception {
        Cluster local = create("local", new ClusterSize(0, 1, 1, 1, 0, false)).cluster();
        Cluster joinable = new Cluster("real", KubernetesVersion.LATEST, local.size(), "192.0.2.7", false,
                ExtraFlags.NONE, local.ports(),
                local.directory());

        assertThat(local.flags(local.component("controller").orElseThrow()))
                .noneMatch(flag -> flag.startsWith("--cluster-cidr"));
        assertThat(joinable.flags(joinable.component("controller").orElseThrow()))
                .contains("--allocate-node-cidrs=true", "--cluster-cidr=10.244.0.0/16");
    }

    @Test
    void apiServersListenWhereNodesReachThem() throws Exception {
        // Creation binds the address, so it needs one that every machine has.
        Path state = clusters().create(
                new ClusterSettings("real", Optional.empty(), new ClusterSize(0, 1, 2, 1, 0, false), "::1", false,
                        "", "",
                        ExtraFlags.NONE,
                        java.time.Duration.ZERO),
                home.resolve("config"), RANDOM).cluster().directory().state();
        Files.writeString(state, Files.readString(state).replace("listen: ::1", "listen: 127.0.0.2"));

        Cluster cluster = clusters().load("real").cluster();
        assertThat(cluster.apiServerUrls()).allMatch(url -> url.startsWith("https://127.0.0.2:"));
        assertThat(cluster.serverUrl()).startsWith("https://127.0.0.2:").isNotIn(cluster.apiServerUrls());
        assertThat(cluster.components(ServiceKind.APISERVER))
                .allSatisfy(server -> assertThat(cluster.flags(server)).contains(
                        "--bind-address=127.0.0.2", "--advertise-address=127.0.0.2",
                        "--advertise-port=" + URI.create(cluster.serverUrl()).getPort()));
        assertThat(cluster.flags(cluster.component("controller").orElseThrow())).contains("--bind-address=127.0.0.1",
                "--servers=" + String.join(",", cluster.apiServerUrls()));
    }

    @Test
    void readsTheStateOfAVersionWithoutAddressAndTaint() throws Exception {
        ClusterState state = create("old", new ClusterSize(1, 1, 1, 1, 1, false));
        Path file = state.cluster().directory().state();
        Files.writeString(file, Files.readString(file).replace("listen: 127.0.0.1\ntaint: false\n", ""));

        assertThat(clusters().load("old")).isEqualTo(state);
    }

    @Test
    void spreadsReplicasOverTheApiServersAndElectsALeaderOnlyAmongSeveral() throws Exception {
        Cluster several = create("ha", new ClusterSize(10, 1, 2, 2, 1, false)).cluster();
        List<String> urls = several.apiServerUrls();

        assertThat(several.flags(several.component("controller-1").orElseThrow())).contains(
                "--servers=" + urls.get(0) + "," + urls.get(1),
                "--leader-elect=true", "--leader-elect-lease-duration=12s");
        assertThat(several.flags(several.component("controller-2").orElseThrow()))
                .contains("--servers=" + urls.get(1) + "," + urls.get(0));
        assertThat(several.flags(several.component("scheduler").orElseThrow())).contains("--leader-elect=false");
        assertThat(several.flags(several.component("hollow-nodes").orElseThrow())).contains("--nodes=10",
                "--node-name-prefix=node-",
                "--kubeconfig=" + several.directory().pki().directory().resolve("hollow-nodes.conf"));
    }

    @Test
    void choosesAPortOnceAndNeverTwice() throws Exception {
        Cluster first = create("first", new ClusterSize(10, 3, 2, 2, 2, false)).cluster();
        Cluster second = create("second", new ClusterSize(10, 3, 2, 2, 2, false)).cluster();

        HashSet<Integer> all = new HashSet<>(first.ports().numbers().values());
        all.addAll(second.ports().numbers().values());
        assertThat(all).as("no port belongs to two").hasSize(2 * (3 * 3 + 7 * 2 + 1))
                .allMatch(port -> port >= 20_000 && port < 32_768);
        assertThat(clusters().load("first").cluster()).isEqualTo(first);
    }

    @Test
    void nodesThatAreAddedLaterGetPortsAndTheOthersKeepTheirs() throws Exception {
        Cluster bare = create("bare", new ClusterSize(0, 1, 1, 1, 1, false)).cluster();

        Cluster resized = clusters().resized(bare, bare.size().with(NodePools.of(ClusterSize.defaultPool(5))), RANDOM);

        assertThat(resized.ports().numbers()).containsAllEntriesOf(bare.ports().numbers()).containsKeys(
                "hollow-nodes/secure",
                "hollow-nodes/management");
    }

    @Test
    void refusesANameThatIsTakenAndChangesNothing() throws Exception {
        ClusterState state = create("one", new ClusterSize(1, 1, 1, 1, 1, false));
        state.cluster().directory().finish();
        String before = Files.readString(state.cluster().directory().state());

        assertThatExceptionOfType(UserError.class)
                .isThrownBy(() -> create("one", new ClusterSize(2, 3, 2, 1, 1, false)))
                .withMessageStartingWith("cluster 'one' already exists.");
        assertThat(Files.readString(state.cluster().directory().state())).isEqualTo(before);
    }

    @Test
    void keepsCopiesOfConfigurationFiles() throws Exception {
        Path profiles = Files.writeString(home.resolve("profiles.yaml"), "kind: KubeSchedulerConfiguration\n");
        Path rules = Files.writeString(home.resolve("rules.yaml"), "\uFEFFkind: Behavior\r\n",
                StandardCharsets.UTF_16LE);
        Cluster cluster = clusters()
                .create(new ClusterSettings("one", Optional.empty(), new ClusterSize(1, 1, 1, 1, 1, false), "127.0.0.1",
                        true,
                        rules.toString(), profiles.toString(), ExtraFlags.NONE, java.time.Duration.ZERO),
                        home.resolve("config"), RANDOM)
                .cluster();

        assertThat(Files.readString(cluster.directory().behavior())).isEqualTo("kind: Behavior\r\n");
        assertThat(ServiceKind.HOLLOW_NODES.flags(cluster, cluster.components(ServiceKind.HOLLOW_NODES).findFirst()
                .orElseThrow())).contains("--behavior=" + cluster.directory().behavior(), "--taint=true");
        assertThat(clusters().load("one").cluster()).isEqualTo(cluster);
        assertThat(Files.readString(cluster.directory().scheduling())).isEqualTo("kind: KubeSchedulerConfiguration\n");
        assertThat(ServiceKind.SCHEDULER.flags(cluster, cluster.components(ServiceKind.SCHEDULER).findFirst()
                .orElseThrow())).contains("--config=" + cluster.directory().scheduling());
    }

    @Test
    void readsBackWhatItWrote() throws Exception {
        ClusterState state = create("ha", new ClusterSize(7, 3, 2, 2, 0, true));
        ClusterState changed = state.withRestart(state.cluster().component("apiserver-2").orElseThrow());

        changed.write();

        assertThat(clusters().load("ha")).isEqualTo(changed);
        assertThat(changed.generation()).isEqualTo(2);
        assertThat(changed.restarts()).isEqualTo(Map.of("apiserver-2", 2));
    }

    @Test
    void refusesTheStateOfAnotherFormat() throws Exception {
        ClusterState state = create("one", new ClusterSize(1, 1, 1, 1, 1, false));
        Path file = state.cluster().directory().state();
        Files.writeString(file, Files.readString(file).replace("state.myriad.io/v1", "state.myriad.io/v9"));

        assertThatExceptionOfType(UserError.class).isThrownBy(() -> clusters().load("one"))
                .withMessage(file
                        + " has the format 'state.myriad.io/v9'; this version of myriad reads 'state.myriad.io/v1'");
    }

    @Test
    void namesTheClustersThatThereAre() throws Exception {
        create("b", new ClusterSize(1, 1, 1, 1, 1, false));
        create("a", new ClusterSize(1, 1, 1, 1, 1, false));

        assertThat(clusters().names()).containsExactly("a", "b");
        assertThatExceptionOfType(UserError.class).isThrownBy(() -> clusters().load("c"))
                .withMessage("cluster 'c' not found; existing clusters: a, b. Choose one with --name, or"
                        + " create it with: myriad create cluster --name c");
    }

    @Test
    void oneCommandAtATimeChangesACluster() throws Exception {
        try (Clusters.Lock held = clusters().lock("one")) {
            // Within one JVM the second attempt is an exception of its own; between processes it is null. Both mean: taken.
            assertThatExceptionOfType(Exception.class).isThrownBy(() -> clusters().lock("one").close());
        }
        clusters().lock("one").close();
    }

    @Test
    void tellsTheAllInOneProcessWhatToRun() throws Exception {
        ClusterState state = create("one", new ClusterSize(0, 1, 1, 0, 0, false));
        ClusterState restarted = state.withRestart(state.cluster().component("apiserver").orElseThrow());

        assertThat(AllInOneArguments.render(state).lines().filter(line -> !line.startsWith("--"))).containsExactly(
                "generation 1", "[store]",
                "[apiserver]");
        assertThat(AllInOneArguments.render(restarted).lines().filter(line -> !line.startsWith("--"))).containsExactly(
                "generation 2",
                "[store]", "[apiserver restart 2]");
    }

    @Test
    void smallClustersStartFastLargeOnesGetTheWholeJvm() throws Exception {
        JavaCommand java = new JavaCommand(Path.of("/jdk/bin/java"), Path.of("/build"));
        Cluster small = create("small", new ClusterSize(10, 1, 1, 1, 1, false)).cluster();
        Cluster large = create("large", new ClusterSize(1000, 1, 1, 1, 1, false)).cluster();

        assertThat(java.of(small.processes().getFirst(), small.size().nodes(), 24 << 10, 0)).containsExactly(
                "/jdk/bin/java",
                "-cp", "/build/services.jar", "@/build/services.jvmargs",
                "-XX:+UseG1GC", "-XX:G1PeriodicGCInterval=20000",
                "-XX:TieredStopAtLevel=1", "-XX:C1MaxInlineSize=12", "-XX:InitialHeapSize=320m", "-XX:MinHeapSize=64m",
                "-XX:+UnlockExperimentalVMOptions", "-XX:G1NewSizePercent=30", "-Xmx14745m",
                "io.myriad.allinone.AllInOneApplication",
                "--arguments=" + small.directory().arguments(),
                "--myriad.management.token-file=" + small.directory().managementToken());
        assertThat(java.of(large.processes().getFirst(), large))
                .noneMatch(flag -> flag.contains("TieredStopAtLevel"));
    }

    @Test
    void separateServicesGetTheSecondCompilerInVeryLargeClusters() throws Exception {
        JavaCommand java = new JavaCommand(Path.of("java"), Path.of("build"));
        Cluster large = create("large", new ClusterSize(2_000, 1, 1, 1, 1, true)).cluster();

        assertThat(large.processes()).allMatch(
                process -> java.of(process, large).contains("-XX:TieredStopAtLevel=1") != process.name()
                        .equals("apiserver"));
        assertThat(JavaCommand.compiler(2_000, 5)).contains("-XX:TieredStopAtLevel=1");
        assertThat(JavaCommand.compiler(2_001, 5)).doesNotContain("-XX:TieredStopAtLevel=1");
        assertThat(JavaCommand.compiler(10_000, 4)).contains("-XX:TieredStopAtLevel=1");
    }

    @Test
    void onlyTheLargestClustersGiveUpCompressedReferences() throws Exception {
        JavaCommand java = new JavaCommand(Path.of("java"), Path.of("build"));
        Cluster.ProcessSpec process = create("one", new ClusterSize(3, 1, 1, 1, 1, false)).cluster().processes()
                .getFirst();

        assertThat(java.of(process, 50_000, 100 << 10, 0)).contains("-Xmx31744m", "-Xmn1565m");
        assertThat(java.of(process, 3, 100 << 10, 9L << 30)).contains("-Xmx61440m");
        assertThat(java.of(process, 10_000, 4 << 10, 0)).contains("-Xmx2457m", "-Xmn307m");
    }

    @Test
    void memoryFollowsTheMachineNotTheNumberOfNodes() throws Exception {
        assertThat(heaps("small", new ClusterSize(3, 1, 1, 1, 1, false), 24)).containsExactly(14_745L);
        assertThat(heaps("large", new ClusterSize(5_000, 1, 1, 1, 1, false), 24)).containsExactly(14_745L);
        assertThat(heaps("modest", new ClusterSize(3, 1, 1, 1, 1, false), 2)).containsExactly(1_228L);
        assertThat(heaps("huge", new ClusterSize(3, 1, 1, 1, 1, false), 512)).containsExactly(314_572L);
        assertThat(heaps("apart", new ClusterSize(3, 3, 2, 1, 1, true), 24).stream().mapToLong(Long::longValue).sum())
                .as("all processes together").isBetween(19_000L, 19_415L);
        assertThat(heaps("tight", new ClusterSize(3, 3, 2, 1, 1, true), 8).stream().mapToLong(Long::longValue).sum())
                .as("a small machine has nothing to spare for API servers").isBetween(4_800L, 4_915L);
    }

    /** Returns the heap budget of each process, in MiB, on a machine with so many GiB. */
    private List<Long> heaps(String name, ClusterSize size, long machineGibibytes) throws Exception {
        JavaCommand java = new JavaCommand(Path.of("java"), Path.of("build"));
        Cluster cluster = create(name, size).cluster();
        return cluster.processes().stream().filter(process -> !process.components().isEmpty())
                .map(process -> java.of(process, size.nodes(), machineGibibytes << 10, Long.MAX_VALUE).stream()
                        .filter(flag -> flag.startsWith("-Xmx") || flag.startsWith("-Dmyriad.heap.budget="))
                        .map(flag -> Long.parseLong(flag.replaceAll("\\D", "")) >> (flag.endsWith("m") ? 0 : 20))
                        .min(Long::compare).orElseThrow())
                .toList();
    }

    private Clusters clusters() {
        return Clusters.of(Map.of("MYRIAD_HOME", home.toString()));
    }

    private ClusterState create(String name, ClusterSize size) throws Exception {
        return clusters().create(
                new ClusterSettings(name, Optional.empty(), size, "127.0.0.1", false, "", "", ExtraFlags.NONE,
                        java.time.Duration.ZERO),
                Path.of("/it's/a config"),
                RANDOM);
    }

    private static String peerUrl(Cluster cluster, String store) {
        return cluster.url(cluster.component(store).orElseThrow(), Port.PEER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"apiserver|service-cluster-ip-range=10.0.0.0/16|",
            "apiserver|service-cluster-ip-range=fd00::/108,10.0.0.0/16|fd00:10:128::/48,10.128.0.0/9",
            "controller|cluster-cidr=10.244.0.0/16|",
            "controller|cluster-cidr=10.244.0.0/16,fd01::/56|10.244.0.0/16,fd01::/56"})
    void simulatedPodsGetRangesInAClusterWithIpv6(String service, String flag, @Nullable String ranges)
            throws Exception {
        Cluster local = create("local", new ClusterSize(1, 1, 1, 1, 1, false)).cluster();
        Cluster cluster = new Cluster("dual", KubernetesVersion.LATEST, local.size(), local.listen(), false,
                new ExtraFlags(Map.of(service, List.of(ExtraFlags.Flag.parse(flag, "test")))), local.ports(),
                local.directory());
        assertThat(cluster.flags(cluster.components(ServiceKind.HOLLOW_NODES).findFirst().orElseThrow()))
                .filteredOn(one -> one.startsWith("--cluster-cidr="))
                .isEqualTo(ranges == null ? List.of() : List.of("--cluster-cidr=" + ranges));
    }

    @ParameterizedTest
    @CsvSource({"kubemark,1", "kubemark=1,1", "kubemark=false,0", "separate-connections,0"})
    void onlyNodesInKubemarkModeGetTheKeyOfTheAuthority(String flag, int keys) throws Exception {
        Cluster cluster = create("local", new ClusterSize(1, 1, 1, 1, 1, false)).cluster()
                .withDefault(ServiceKind.HOLLOW_NODES, ExtraFlags.Flag.parse(flag, "test"));
        assertThat(cluster.flags(cluster.components(ServiceKind.HOLLOW_NODES).findFirst().orElseThrow()))
                .filteredOn(one -> one.endsWith("/ca.key")).hasSize(keys);
    }
}
