package io.myriad.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.Journal.Role;
import io.myriad.system.TestCluster.Service;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Processes that stand still for a minute, as on a laptop that sleeps or in a virtual machine that is moved: each service by
 * itself, then all together. Afterwards every node and every pod is ready again soon, and the pods are the same.
 */
@Tag("long")
class PauseTest {
    private static final int NODES = Integer.getInteger("nodes", 1_000);
    private static final int REPLICAS = 2 * NODES;
    private static final Duration PAUSE = Duration.ofSeconds(Long.getLong("pause", 60));
    private static final Duration RECOVERY = Duration.ofSeconds(Long.getLong("recovery", 15));

    @TempDir
    static Path home;

    @Test
    void whatStoodStillComesBackByItself() throws Exception {
        try (TestCluster cluster = TestCluster.create(home, "pause-test", "--separate", "--controllers", "2",
                "--schedulers", "2", "--nodes", Integer.toString(NODES));
                KubernetesClient client = cluster.client()) {
            Web.create(client, REPLICAS);
            Web.awaitAvailable(client, REPLICAS);
            Set<String> before = uids(client);
            for (Role role : Role.values()) {
                aLeaderThatStoodStillWritesNothing(cluster, client, role);
            }
            try (SharedIndexInformer<Node> nodes = client.nodes().inform();
                    SharedIndexInformer<Pod> pods = Web.selectPods(client).inform()) {
                for (Service service : cluster.services()) {
                    pause(service.name(), Set.of(service.pid()));
                    recovers(service.name(), client, nodes, pods, before);
                }
                pause("all services", cluster.services().stream().map(Service::pid).toList());
                recovers("all services", client, nodes, pods, before);
            }
        }
    }

    /** Another one leads when it goes on, and it must notice before it writes. */
    private static void aLeaderThatStoodStillWritesNothing(TestCluster cluster, KubernetesClient client, Role role)
            throws Exception {
        String namespace = "paused-" + role.kind;
        try (Journal journal = new Journal(client, namespace); SteadyLoad load = new SteadyLoad(client, namespace)) {
            Terms.Term before = journal.term(role);
            Await.until(role + " works", TestCluster.PATIENCE, () -> journal.deeds(role, before) > 0);
            pause("the leading " + role.kind, Set.of(cluster.leader(role.kind).pid()));
            Await.until("somebody else works as " + role, TestCluster.PATIENCE,
                    () -> journal.term(role).begin() > before.begin()
                            && journal.deeds(role, journal.term(role)) > 0);
            journal.assertEachWroteInItsTermsOnly();
            load.assertServed();
        }
    }

    private static void pause(String what, Collection<Long> pids) {
        System.out.printf("pausing %s for %d s%n", what, PAUSE.toSeconds());
        TestCluster.pause(pids, PAUSE).join();
    }

    /** Reads informers, because repeated lists would take the processors that the recovery needs. */
    private static void recovers(String what, KubernetesClient client, SharedIndexInformer<Node> nodes,
            SharedIndexInformer<Pod> pods, Set<String> before) {
        long begin = System.nanoTime();
        Await.until("all is ready after " + what + " stood still", RECOVERY,
                () -> isCurrent(client, nodes, what) && isCurrent(client, pods, what)
                        && nodes.getStore().list().stream().filter(Readiness::isNodeReady).count() == NODES
                        && pods.getStore().list().stream().filter(Readiness::isPodReady).count() == REPLICAS);
        System.out.printf("all ready %d ms after %s went on%n",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin), what);
        assertThat(uids(client)).as("pods after %s stood still", what).isEqualTo(before);
    }

    /** Whether an informer has seen a write from after the pause. If not, makes one; repeating it changes nothing. */
    private static <T extends HasMetadata> boolean isCurrent(KubernetesClient client, SharedIndexInformer<T> informer,
            String pause) {
        T first = Collections.min(informer.getStore().list(), Comparator.comparing(one -> one.getMetadata().getName()));
        if (pause.equals(first.getMetadata().getAnnotations().get("paused"))) {
            return true;
        }
        client.resource(first).patch(PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"annotations\":{\"paused\":\"" + pause + "\"}}}");
        return false;
    }

    private static Set<String> uids(KubernetesClient client) {
        Set<String> uids = new TreeSet<>();
        for (Pod pod : Web.pods(client)) {
            uids.add(pod.getMetadata().getUid());
        }
        return uids;
    }
}
