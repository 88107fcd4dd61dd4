package io.myriad.leader.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.kubernetes.commons.leader.LeaderProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;

import io.myriad.apiserver.ApiserverApplication;
import io.myriad.leader.FakeLeadership;
import io.myriad.leader.LeaseContext;
import io.myriad.leader.Replica;
import io.myriad.store.StoreApplication;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** Publishes leaders to an API server of Myriad, which acts as the host cluster. */
@Timeout(120)
class HostClusterTest {
    private static final String PREFIX = "--spring.cloud.kubernetes.leader.";
    private static final String KEY = "leader.id.scheduler";
    private static final String FAILED = "OnFailedToAcquireMutexEvent scheduler";

    private static ConfigurableApplicationContext store;
    private static ConfigurableApplicationContext apiserver;
    private static int port;
    private static KubernetesClient admin;

    private final String name = "leaders-" + UUID.randomUUID();
    private final FakeLeadership a = new FakeLeadership("pod-a");
    private final FakeLeadership b = new FakeLeadership("pod-b");

    @BeforeAll
    static void startHostCluster(@TempDir Path directory) throws IOException {
        String storeUrl = "http://127.0.0.1:" + FreePorts.one();
        String peerUrl = "http://127.0.0.1:" + FreePorts.one();
        port = FreePorts.one();
        Path tokens = Files.writeString(directory.resolve("tokens.csv"),
                "admin,admin,1,system:masters\nreplica,replica,2\n");
        store = StoreApplication.start("--name=s", "--data-dir=" + directory.resolve("store"),
                "--listen-client-urls=" + storeUrl, "--advertise-client-urls=" + storeUrl,
                "--listen-peer-urls=" + peerUrl, "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=s=" + peerUrl, "--management-port=0");
        apiserver = ApiserverApplication.start("--etcd-servers=" + storeUrl, "--bind-address=127.0.0.1",
                "--secure-port=" + port, "--cert-dir=" + directory.resolve("certificates"),
                "--token-auth-file=" + tokens, "--authorization-mode=RBAC", "--management-port=0");
        admin = client(port, "admin");
    }

    @AfterAll
    static void stopHostCluster() {
        admin.close();
        apiserver.close();
        store.close();
    }

    @Test
    void theConfigMapFollowsTheLeaseAndIsRestoredAfterADeletion() {
        try (Replica first = replica(a, port, "admin"); Replica second = replica(b, port, "admin")) {
            a.acquire();
            awaitLeader("pod-a");
            assertThat(configMap().get().getMetadata().getLabels())
                    .isEqualTo(Map.of("provider", "spring-cloud-kubernetes", "kind", "leaders"));

            a.expire();
            b.acquire();
            awaitLeader("pod-b");
            first.close();
            assertThat(leader()).isEqualTo("pod-b");

            configMap().delete();
            awaitLeader("pod-b");

            second.close();
            assertThat(configMap().get().getData()).doesNotContainKey(KEY);
            assertThat(second.events()).containsExactly("OnGrantedEvent scheduler", "OnRevokedEvent scheduler");
        }
    }

    @Test
    void aHolderThatIsPausedBeforeItsWriteDoesNotOverwriteItsSuccessor() {
        LeaseLeadershipController successor = controller(b);
        b.acquire();
        successor.update();
        b.loseTo(a.identity());
        a.acquire();
        // The successor finds its own name from its previous term.
        a.pauseAfterNextCheck(() -> handOver(a, b, successor));

        controller(a).update();

        assertThat(leader()).isEqualTo("pod-b");
    }

    @Test
    void aFormerHolderDoesNotRemoveASuccessorOnTheSameHost() {
        FakeLeadership neighbor = new FakeLeadership("pod-a");
        LeaseLeadershipController former = controller(a);
        a.acquire();
        former.update();
        a.loseTo("");
        a.pauseAfterNextCheck(() -> handOver(a, neighbor, controller(neighbor)));

        former.update();
        former.revoke();

        assertThat(leader()).isEqualTo("pod-a");
        assertThat(former.getLocalLeader()).isEmpty();
    }

    @Test
    void leadsWhileTheHostClusterIsUnreachable() {
        try (Replica replica = replica(a, FreePorts.one(), "admin", PREFIX + "publish-failed-events=true")) {
            a.acquire();

            Await.until("publishing has failed", () -> replica.events().contains(FAILED));
            Await.until("the grant is published", () -> replica.events().contains("OnGrantedEvent scheduler"));
            assertThat(replica.context().getBean(LeaseContext.class).isLeader()).isTrue();
        }
    }

    @Test
    void publishesOnceItHasThePermissionsOfTheChart() {
        try (Replica replica = replica(a, port, "replica", PREFIX + "publish-failed-events=true")) {
            a.acquire();
            Await.until("publishing is forbidden", () -> replica.events().contains(FAILED));

            admin.resource(new RoleBuilder().withNewMetadata().withName(name).endMetadata().addNewRule()
                    .withApiGroups("").withResources("configmaps").withVerbs("get", "watch", "update")
                    .withResourceNames(name).endRule().addNewRule().withApiGroups("").withResources("configmaps")
                    .withVerbs("create").endRule().build()).create();
            admin.resource(new RoleBindingBuilder().withNewMetadata().withName(name).endMetadata()
                    .withNewRoleRef("rbac.authorization.k8s.io", "Role", name).addNewSubject().withKind("User")
                    .withName("replica").endSubject().build()).create();
            awaitLeader("pod-a");

            configMap().delete();
            awaitLeader("pod-a");
        }
    }

    @Test
    void honorsTheLibrarysProperties() {
        try (Replica replica = replica(a, port, "admin", PREFIX + "create-config-map=false", PREFIX + "role=main",
                PREFIX + "leader-id-prefix=who.", PREFIX + "publish-failed-events=true")) {
            a.acquire();
            Await.until("publishing has failed", () -> replica.events().contains("OnFailedToAcquireMutexEvent main"));
            assertThat(configMap().get()).isNull();

            admin.resource(new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata()
                    .addToData("who.other", "pod-z").build()).create();
            Await.until("the entry is added",
                    () -> configMap().get().getData().equals(Map.of("who.other", "pod-z", "who.main", "pod-a")));
        }
        try (Replica replica = replica(b, port, "admin", PREFIX + "enabled=false")) {
            assertThat(replica.context().getBeanNamesForType(LeaderPublisher.class)).isEmpty();
        }
    }

    private static void handOver(FakeLeadership from, FakeLeadership to, LeaseLeadershipController controller) {
        from.loseTo(to.identity());
        to.acquire();
        controller.beginTerm();
        controller.update();
    }

    private LeaseLeadershipController controller(FakeLeadership leadership) {
        LeaderProperties properties = new LeaderProperties();
        properties.setConfigMapName(name);
        LeaseContext context = new LeaseContext(leadership, "scheduler");
        return new LeaseLeadershipController(leadership, context,
                new DefaultCandidate(context.candidateId(), context.getRole()), properties,
                new DefaultLeaderEventPublisher(), admin);
    }

    /** The update period is so long that only changes of leadership, retries and the watch cause updates. */
    private Replica replica(FakeLeadership leadership, int serverPort, String token, String... arguments) {
        Stream<String> common = Stream.of("--KUBERNETES_SERVICE_HOST=127.0.0.1", PREFIX + "config-map-name=" + name,
                PREFIX + "update-period=1h");
        return Replica.start(leadership,
                context -> context.registerBean(KubernetesClient.class, () -> client(serverPort, token)),
                Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
    }

    private static KubernetesClient client(int serverPort, String token) {
        return new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + serverPort).withTrustCerts(true)
                .withDisableHostnameVerification(true).withOauthToken(token).withNamespace("default")
                .withRequestRetryBackoffLimit(0).build()).build();
    }

    private void awaitLeader(String pod) {
        Await.until("the ConfigMap names " + pod, () -> pod.equals(leader()));
    }

    private String leader() {
        return configMap().get().getData().get(KEY);
    }

    private Resource<ConfigMap> configMap() {
        return admin.configMaps().withName(name);
    }
}
