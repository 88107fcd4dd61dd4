package io.myriad.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two replicas hand leadership back and forth, with a cluster of Myriad as their host cluster. They have the chart's
 * service account, and their pods stay Ready throughout. Their Lease is in the same cluster, under a name of its own.
 */
@Tag("packages")
class PublishedLeaderTest {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final String NAMESPACE = "default";
    private static final String CONFIG_MAP = "myriad-leaders";
    private static final String SERVICE_ACCOUNT = "myriad-roles";

    private static Path home;
    private static TestCluster cluster;
    private static KubernetesClient client;
    private static Program java;
    private static int pairs;

    /** How the leader's term ends. */
    private enum Signal {
        TERM, KILL, STOP
    }

    /** A change of the ConfigMap's entry to another pod, and when the test observed it. */
    private record Publication(String pod, Instant time) {}

    @BeforeAll
    static void createHostCluster(@TempDir Path directory) throws Exception {
        home = directory;
        cluster = TestCluster.create(home, "host", "--nodes", "1");
        client = cluster.client();
        String chart = new Helm(MyriadCommand.checkout().resolve("helm/myriad")).template().withName("myriad")
                .set("image.verify", false)
                .withNamespace(NAMESPACE).call();
        client.resourceList(chart).items().stream().filter(item -> item.getMetadata().getName().equals(SERVICE_ACCOUNT))
                .forEach(item -> client.resource(item).inNamespace(NAMESPACE).create());
        String token = client.serviceAccounts().inNamespace(NAMESPACE).withName(SERVICE_ACCOUNT).tokenRequest()
                .getStatus().getToken();
        Config config = client.getConfiguration();
        java = new Program(Path.of(System.getProperty("java.home"), "bin", "java"), home,
                Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_MASTER", config.getMasterUrl(),
                        "KUBERNETES_CERTS_CA_DATA", config.getCaCertData(), "KUBERNETES_AUTH_TOKEN", token,
                        "KUBERNETES_NAMESPACE", NAMESPACE, "KUBERNETES_AUTH_TRYKUBECONFIG", "false",
                        "KUBERNETES_AUTH_TRYSERVICEACCOUNT", "false"),
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    }

    @AfterAll
    static void deleteHostCluster() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
        if (client != null) {
            client.close();
        }
    }

    @Test
    void theConfigMapFollowsTheLeaseAfterAStopAKillAndAPause() throws Exception {
        handOver("scheduler", List.of(Signal.TERM, Signal.KILL, Signal.STOP));
    }

    @Tag("long")
    @Test
    void twentyHandOversOfTheControllers() throws Exception {
        List<Signal> signals = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            signals.addAll(List.of(Signal.TERM, Signal.KILL, Signal.KILL, Signal.TERM));
        }
        handOver("controller", signals);
    }

    private static void handOver(String role, List<Signal> signals) throws Exception {
        String lease = role + "-" + ++pairs;
        BlockingQueue<Publication> publications = new LinkedBlockingQueue<>();
        try (Watch _ = watch(role, publications);
                HostedReplica first = replica(role, lease, lease + "-a");
                HostedReplica second = replica(role, lease, lease + "-b")) {
            first.start();
            assertThat(next(publications).pod()).isEqualTo(first.pod());
            second.start();
            second.awaitLeader(first.pod());
            for (int i = 0; i < signals.size(); i++) {
                boolean even = i % 2 == 0;
                replace(even ? first : second, even ? second : first, signals.get(i), lease, publications);
            }
        }
    }

    /** Ends the leader's term, and returns when it is a standby again. */
    private static void replace(HostedReplica leader, HostedReplica standby, Signal signal, String leaseName,
            BlockingQueue<Publication> publications) throws Exception {
        assertThat(leader.claimsLeadership()).containsOnly(true);
        assertThat(standby.claimsLeadership()).containsOnly(false);

        Instant signalled = Instant.now();
        leader.signal(signal.name());
        Publication publication = next(publications);

        LeaseSpec lease = client.leases().inNamespace("kube-system").withName(leaseName).get().getSpec();
        Duration sinceAcquired = Duration.between(lease.getAcquireTime().toInstant(), publication.time());
        Duration sinceSignal = Duration.between(signalled, publication.time());
        System.out.printf("%s, SIG%s: named %d ms after acquiring the Lease, %d ms after the signal%n", standby.pod(),
                signal, sinceAcquired.toMillis(), sinceSignal.toMillis());
        assertThat(publication.pod()).isEqualTo(standby.pod());
        assertThat(lease.getHolderIdentity()).startsWith(standby.pod() + "_");
        assertThat(sinceAcquired).isBetween(Duration.ZERO, LIMIT);
        if (signal == Signal.TERM) {
            assertThat(sinceSignal).isLessThan(LIMIT);
        }
        assertThat(standby.claimsLeadership()).containsOnly(true);
        assertThat(client.pods().inNamespace(NAMESPACE).withName(leader.pod()).isReady()).isTrue();

        returnAsStandby(leader, signal);
        leader.awaitLeader(standby.pod());
        assertThat(publications).as("entries written by the former leader").isEmpty();
    }

    private static void returnAsStandby(HostedReplica former, Signal signal) throws Exception {
        if (signal == Signal.STOP) {
            former.signal("CONT");
            assertThat(former.claimsLeadership()).containsOnly(false);
            Await.until("the revocation is published", () -> former.events().equals(List.of("granted", "revoked")));
        } else {
            former.awaitExit();
            assertThat(former.events())
                    .isEqualTo(signal == Signal.TERM ? List.of("granted", "revoked") : List.of("granted"));
            former.start();
        }
    }

    private static HostedReplica replica(String role, String lease, String pod) throws IOException {
        var resource = client.pods().inNamespace(NAMESPACE)
                .resource(new PodBuilder().withNewMetadata().withName(pod).endMetadata().withNewSpec()
                        .withServiceAccountName(SERVICE_ACCOUNT).addNewContainer().withName(role).withImage(role)
                        .endContainer().endSpec().build());
        resource.create();
        Await.until(pod + " is Ready", TestCluster.PATIENCE, resource::isReady);
        return new HostedReplica(role, pod, java, home, "--kubeconfig=" + cluster.directory().resolve("pki/admin.conf"),
                "--leader-elect-resource-name=" + lease, "--leader-elect-lease-duration=12s",
                "--leader-elect-renew-deadline=8s");
    }

    private static Publication next(BlockingQueue<Publication> publications) throws InterruptedException {
        Publication publication = publications.poll(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(publication).as("a new entry in the ConfigMap").isNotNull();
        return publication;
    }

    private static Watch watch(String role, BlockingQueue<Publication> publications) {
        client.configMaps().inNamespace(NAMESPACE).withName(CONFIG_MAP).delete();
        return client.configMaps().inNamespace(NAMESPACE).withName(CONFIG_MAP).watch(new Watcher<>() {
            private String last = "";

            @Override
            public void eventReceived(Action action, ConfigMap configMap) {
                String pod = configMap.getData().getOrDefault("leader.id." + role, last);
                if (!pod.equals(last)) {
                    last = pod;
                    publications.add(new Publication(pod, Instant.now()));
                }
            }

            @Override
            public void onClose(WatcherException cause) {
                publications.add(new Publication("the watch has failed: " + cause, Instant.now()));
            }
        });
    }
}
