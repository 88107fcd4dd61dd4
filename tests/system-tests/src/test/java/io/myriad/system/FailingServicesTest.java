package io.myriad.system;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.system.TestCluster.Service;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A filled cluster under writes, of which one process after another is killed or stands still. No acknowledged write is lost,
 * and clients that watch through each API server hear of every change once. Prints for how long nobody could write, and when a
 * new pod ran.
 */
@Tag("long")
class FailingServicesTest {
    private static final int KILLS = Integer.getInteger("myriad.kills", 20);
    private static final int PAUSES = Integer.getInteger("pauses", 10);
    private static final Duration PAUSE = Duration.ofSeconds(30);
    private static final int NODES = Integer.getInteger("nodes", 1_000);
    private static final int PODS = Integer.getInteger("pods", 2 * NODES);
    private static final int WRITERS = 4;
    private static final int WRITES = 50;

    @TempDir
    static Path home;
    private static TestCluster cluster;

    private interface Fault {
        /** Begins, and gives what ends it and waits until the service is well again. */
        Recovery begin(Service victim) throws Exception;
    }

    private interface Recovery {
        void await() throws Exception;
    }

    /** What clients felt of one fault. */
    private record Outage(Duration withoutWrite, Duration untilNewPod) {
        static String summary(String kind, List<Outage> all) {
            return "%s, %d times: without an acknowledged write %s, until a new pod ran %s".formatted(kind,
                    all.size(), range(all, Outage::withoutWrite), range(all, Outage::untilNewPod));
        }

        private static String range(List<Outage> all, Function<Outage, Duration> duration) {
            List<Long> millis = all.stream().map(duration).map(Duration::toMillis).sorted().toList();
            return "%d to %d ms, median %d ms".formatted(millis.getFirst(), millis.getLast(),
                    millis.get(millis.size() / 2));
        }
    }

    @BeforeAll
    static void fill() throws Exception {
        cluster = TestCluster.create(home, "failing-test", "--separate", "--stores", "3", "--apiservers", "2",
                "--controllers", "2", "--schedulers", "2", "--nodes", Integer.toString(NODES));
        try (KubernetesClient client = cluster.client()) {
            Web.fill(client, PODS);
        }
    }

    @AfterAll
    static void delete() throws Exception {
        cluster.close();
    }

    @Test
    void killed() throws Exception {
        watchersMissNothing(KILLS, victim -> {
            TestCluster.kill(victim.pid());
            return () -> cluster.awaitAnother(victim);
        });
    }

    @Test
    void standingStill() throws Exception {
        watchersMissNothing(PAUSES, victim -> {
            CompletableFuture<Void> continued = TestCluster.pause(Set.of(victim.pid()), PAUSE);
            return () -> {
                continued.join();
                cluster.awaitReady(victim);
            };
        });
    }

    private static void watchersMissNothing(int faults, Fault fault) throws Exception {
        Map<String, List<Outage>> outages = new TreeMap<>();
        try (KubernetesClient first = cluster.client(cluster.serverUrls().getFirst());
                KubernetesClient second = cluster.client(cluster.serverUrls().getLast());
                WatchedObjects<ConfigMap> maps = new WatchedObjects<>(first.configMaps().inAnyNamespace());
                WatchedObjects<ConfigMap> sameMaps = new WatchedObjects<>(second.configMaps().inAnyNamespace());
                WatchedObjects<Pod> pods = new WatchedObjects<>(first.pods().inAnyNamespace());
                WatchedObjects<Pod> samePods = new WatchedObjects<>(second.pods().inAnyNamespace())) {
            try (AcknowledgedWrites writes = new AcknowledgedWrites(WRITERS, cluster.clients())) {
                for (int number = 0; number < faults; number++) {
                    List<Service> services = cluster.services();
                    Service victim = services.get(number % services.size());
                    Outage outage = measure(fault, victim, writes,
                            victim.name().equals("apiserver-1") ? second : first);
                    System.out.printf("%d: %s, %s%n", number + 1, victim.name(), outage);
                    outages.computeIfAbsent(victim.kind(), kind -> new ArrayList<>()).add(outage);
                }
                writes.verify(first);
                writes.verify(second);
            }
            for (WatchedObjects<?> watched : List.of(maps, sameMaps, pods, samePods)) {
                watched.assertComplete();
                assertThat(watched.events()).isPositive();
                System.out.printf("%d events, each once%n", watched.events());
            }
        }
        outages.forEach((kind, all) -> System.out.println(Outage.summary(kind, all)));
    }

    /** @param client of an API server that is not the victim */
    private static Outage measure(Fault fault, Service victim, AcknowledgedWrites writes, KubernetesClient client)
            throws Exception {
        int replicas = Web.replicas(client) + 1;
        writes.awaitMore(WRITES);
        writes.takeLongestGap();
        long begin = System.nanoTime();
        Recovery recovery = fault.begin(victim);
        Web.scale(client, replicas);
        Web.awaitAvailable(client, replicas);
        Duration untilNewPod = Duration.ofNanos(System.nanoTime() - begin);
        recovery.await();
        writes.awaitMore(WRITES);
        return new Outage(writes.takeLongestGap(), untilNewPod);
    }
}
