package io.myriad.system;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IPAddress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
/** Damages what the control plane owns and kills API servers during allocations. {@code -Dmyriad.seed} repeats a run. */
@Tag("faults")
final class DamageTest {
    private static final long SEED = Long.getLong("myriad.seed", new Random().nextLong());
    private static final int KILLS = Integer.getInteger("myriad.kills", 2);
    private static final int WRITERS = 6;
    private static final int WRITES_PER_KILL = 60;
    private static final int FIRST_PORT = 30_000;
    private static final int LAST_PORT = 30_099;
    private static final String TRUST = "extension-apiserver-authentication";
    private static final String TRACKING = "kube-apiserver-legacy-service-account-token-tracking";
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

    private final Random random = new Random(SEED);
    private final AtomicInteger writes = new AtomicInteger();
    private volatile boolean stopped;

    @Test
    @Tag("ci")
    void theClusterRepairsItself(@TempDir Path home) throws Exception {
        System.out.println("DamageTest: -Dmyriad.seed=" + SEED);
        try (TestCluster cluster = TestCluster.create(home, "damage", "--nodes=2", "--apiservers=2",
                "--apiserver-flag=request-timeout=20s",
                "--apiserver-flag=service-node-port-range=" + FIRST_PORT + "-" + LAST_PORT)) {
            try (KubernetesClient client = cluster.client()) {
                client.resource(
                        "---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: all}, spec: {hard: {services: 999, configmaps: 9}}}")
                        .inNamespace("default").create();

            }
            killDuringAllocations(cluster);
            try (KubernetesClient client = cluster.client()) {
                Map<String, String> trust = systemMap(client, TRUST).get().getData();
                damage(cluster, client);
                Await.until("all is repaired, with the seed " + SEED, TestCluster.PATIENCE, () -> {
                    try {
                        assertSystemObjects(client, trust);
                        assertAllocations(client);
                        return true;
                    } catch (AssertionError pending) {
                        throw new IllegalStateException(pending);
                    }
                });
            }
        }
    }

    @Test
    void aServerStartsWhileTheNamespaceOfNodeLeasesIsTerminating(@TempDir Path home) throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "terminating", "--nodes=2", "--separate");
                KubernetesClient client = cluster.client()) {
            Resource<Namespace> leases = client.namespaces().withName("kube-node-lease");
            leases.patch(MERGE, "{\"metadata\": {\"finalizers\": [\"example.com/hold\"]}}");
            leases.delete();
            Await.until("its Roles are deleted", TestCluster.PATIENCE,
                    () -> client.rbac().roles().inNamespace("kube-node-lease").list().getItems().isEmpty());
            cluster.run("restart", "apiserver");
            leases.patch(MERGE, "{\"metadata\": {\"finalizers\": null}}");
            Await.until("the nodes have Leases again", TestCluster.PATIENCE,
                    () -> client.leases().inNamespace("kube-node-lease").list().getItems().size() == 2);
        }
    }

    private void killDuringAllocations(TestCluster cluster) throws Exception {
        List<String> servers = cluster.serverUrls();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int kill = 0; kill < KILLS; kill++) {
                int victim = random.nextInt(servers.size());
                TestCluster.Service server = cluster.services("apiserver").get(victim);
                int target = writes.get() + WRITES_PER_KILL;
                stopped = false;
                try (KubernetesClient client = cluster.client(servers.get(victim))) {
                    random.longs(WRITERS).forEach(seed -> threads.execute(() -> churn(client, new Random(seed))));
                    Await.until("Services are created", TestCluster.PATIENCE, () -> writes.get() >= target);
                    TestCluster.kill(server.pid());
                } finally {
                    stopped = true;
                }
                cluster.awaitAnother(server);
            }
        }
    }

    private void churn(KubernetesClient client, Random choices) {
        while (!stopped) {
            Resource<Service> service = client.resource(service("s" + choices.nextInt(30), null));
            try {
                service.delete();
                service.create();
                writes.incrementAndGet();
            } catch (KubernetesClientException e) {
                // Writers collide, and their server is killed.
            }
        }
    }

    private void damage(TestCluster cluster, KubernetesClient client) throws Exception {
        List<Runnable> damage = new ArrayList<>(List.of(
                () -> client.services().inNamespace("default").withName("kubernetes").delete(),
                () -> client.namespaces().withName("kube-node-lease").delete(),
                () -> client.configMaps().inNamespace("default").delete(),
                () -> client.serviceAccounts().inNamespace("default").delete(),
                () -> client.resourceQuotas().inNamespace("default").withName("all").subresource("status").patch(MERGE,
                        "{\"status\": {\"used\": {\"configmaps\": \"5\"}}}")));
        for (String name : List.of(TRUST, TRACKING)) {
            String key = name.equals(TRUST) ? "client-ca-file" : "since";
            damage.add(random.nextBoolean()
                    ? () -> systemMap(client, name).delete()
                    : () -> systemMap(client, name).patch(MERGE, "{\"data\": {\"" + key + "\": \"garbage\"}}"));
        }
        services(client).stream().filter(_ -> random.nextBoolean()).forEach(service -> damage
                .add(() -> client.resources(IPAddress.class).withName(service.getSpec().getClusterIP()).delete()));
        Collections.shuffle(damage, random);
        if (random.nextBoolean()) {
            StoreGateway.delete(cluster, "/registry/ranges/servicenodeports");
        }
        damage.forEach(Runnable::run);
    }

    private static void assertSystemObjects(KubernetesClient client, Map<String, String> trust) {
        assertThat(client.services().inNamespace("default").withName("kubernetes").get()).isNotNull();
        assertThat(client.serviceAccounts().inNamespace("default").withName("default").get()).isNotNull();
        assertThat(client.configMaps().inNamespace("default").list().getItems()).hasSize(1);
        assertThat(client.namespaces().withName("kube-node-lease").require().getStatus().getPhase())
                .isEqualTo("Active");
        assertThat(client.leases().inNamespace("kube-node-lease").list().getItems()).hasSize(2);
        assertThat(client.nodes().list().getItems()).allMatch(Readiness::isNodeReady);
        assertThat(systemMap(client, TRUST).require().getData()).isEqualTo(trust);
        assertThat(systemMap(client, TRACKING).require().getData().get("since")).matches("\\d{4}-\\d\\d-\\d\\d");
    }

    private static void assertAllocations(KubernetesClient client) {
        List<Service> services = services(client);
        assertThat(client.resources(IPAddress.class).list().getItems())
                .map(address -> address.getMetadata().getName() + " " + address.getSpec().getParentRef().getName())
                .containsExactlyInAnyOrderElementsOf(services.stream()
                        .map(service -> service.getSpec().getClusterIP() + " " + service.getMetadata().getName())
                        .toList());
        assertThat(client.resourceQuotas().inNamespace("default").withName("all").get().getStatus().getUsed())
                .isEqualTo(
                        Map.of("services", new Quantity(Integer.toString(services.size())), "configmaps",
                                new Quantity("1")));
        assertThat(IntStream.rangeClosed(FIRST_PORT, LAST_PORT).filter(port -> isAllocated(client, port)))
                .containsExactlyInAnyOrderElementsOf(services.stream()
                        .map(service -> service.getSpec().getPorts().getFirst().getNodePort()).filter(Objects::nonNull)
                        .toList());
    }

    private static boolean isAllocated(KubernetesClient client, int port) {
        try {
            client.resource(service("probe", port)).dryRun().create();
            return false;
        } catch (KubernetesClientException e) {
            assertThat(e).hasMessageContaining("already allocated");
            return true;
        }
    }

    private static List<Service> services(KubernetesClient client) {
        return client.services().inNamespace("default").list().getItems();
    }

    private static Resource<ConfigMap> systemMap(KubernetesClient client, String name) {
        return client.configMaps().inNamespace("kube-system").withName(name);
    }

    private static Service service(String name, Integer nodePort) {
        return new ServiceBuilder().withNewMetadata().withName(name).withNamespace("default").endMetadata()
                .withNewSpec()
                .withType("NodePort").addNewPort().withPort(80).withNodePort(nodePort).endPort().endSpec().build();
    }
}
