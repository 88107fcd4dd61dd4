package io.myriad.scheduler.loop;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.myriad.scheduler.core.ClusterState;
import io.myriad.scheduler.core.Extenders;
import io.myriad.scheduler.core.Nodes;
import io.myriad.scheduler.core.Pods;
import io.myriad.scheduler.core.Profile;
import io.myriad.scheduler.core.ProfileScheduler;
import io.myriad.scheduler.model.Pod;
import io.myriad.scheduler.model.PodTemplate;
import io.myriad.scheduler.queue.SchedulingQueue;

import static org.assertj.core.api.Assertions.assertThat;

/** A namespace has a backlog of 300 pods, and later pods of other namespaces arrive. */
final class OvertakingTest {
    private static final int BACKLOG = 300;

    private final FakeWriter writer = new FakeWriter();
    private final ClusterState cluster = new ClusterState();
    private final SchedulingLoop loop = new SchedulingLoop(cluster,
            List.of(ProfileScheduler.of(Profile.standard("default-scheduler"), cluster, Extenders.NONE, new Random(1))),
            new SchedulingQueue(1_000, 10_000, (_, _) -> {}), writer, new Silent());
    private long now;

    private void addNodes(int count, String pool, int cpus) {
        for (int i = 0; i < count; i++) {
            loop.submit(new Input.NodeSeen(null,
                    Nodes.node(pool + "-" + i).label("pool", pool).cpu(cpus * 1_000L).pods(110).build()));
        }
    }

    private void submit(Pods pods, String prefix, int count, int priority) {
        PodTemplate template = pods.template();
        for (int i = 0; i < count; i++) {
            loop.submit(new Input.PodSeen(null, Pods.waiting(template, prefix + "-" + i, priority)));
        }
        loop.step(now++);
    }

    /** Lets a standby take over two seconds later, and returns the names of the bound pods in their order. */
    private List<String> schedule() {
        writer.room = Integer.MAX_VALUE;
        loop.submit(new Input.Synced());
        loop.submit(new Input.Leading(true, new CompletableFuture<>()));
        now += 2_000;
        while (loop.step(now) == 0) {
            now++;
        }
        return writer.bound.stream().map(Pod::name).toList();
    }

    private static Pods of(String namespace) {
        return Pods.pods().in(namespace).cpu(1_000);
    }

    @Test
    void theShortestBacklogsAreServedBesideTheOldest() {
        addNodes(30, "main", 32);
        submit(of("busy"), "old", BACKLOG, 0);
        submit(of("medium"), "medium", 20, 0);
        submit(of("quiet"), "single", 1, 0);

        List<String> bound = schedule();

        assertThat(bound).hasSize(BACKLOG + 21).doesNotHaveDuplicates();
        assertThat(bound.subList(0, 2)).contains("single-0");
        assertThat(bound.subList(0, 42)).filteredOn(name -> name.startsWith("medium")).hasSize(20);
    }

    @Test
    void aPodOfLowerPriorityWaits() {
        addNodes(30, "main", 32);
        submit(of("busy"), "old", BACKLOG, 1);
        submit(of("quiet"), "single", 1, 0);
        assertThat(schedule()).hasSize(BACKLOG + 1).endsWith("single-0");
    }

    @Test
    void theOlderPodsGetTheLastRoomOfTheCluster() {
        addNodes(10, "main", BACKLOG / 10);
        submit(of("busy"), "old", BACKLOG, 0);
        submit(of("quiet"), "single", 1, 0);
        assertThat(schedule()).hasSize(BACKLOG).doesNotContain("single-0");
    }

    @Test
    void theOlderPodsGetTheLastRoomOfAPoolInAnEmptyCluster() {
        addNodes(50, "main", 32);
        addNodes(10, "small", BACKLOG / 10);
        submit(of("busy").onNodesWith("pool", "small"), "old", BACKLOG, 0);
        submit(of("rival").onNodesWith("pool", "small"), "rival", 1, 0);
        submit(of("quiet").onNodesWith("pool", "main"), "single", 1, 0);

        List<String> bound = schedule();

        assertThat(bound).hasSize(BACKLOG + 1).doesNotContain("rival-0");
        assertThat(bound.subList(0, 4)).contains("single-0");
    }

    @Test
    void anOlderPodKeepsItsHostPort() {
        addNodes(30, "main", 32);
        addNodes(1, "edge", 110);
        submit(of("busy"), "old", BACKLOG, 0);
        submit(of("busy").onNodesWith("pool", "edge").port(80), "first", 1, 0);
        submit(of("rival").onNodesWith("pool", "edge").port(80), "rival", 1, 0);
        assertThat(schedule()).contains("first-0").doesNotContain("rival-0");
    }

    @Test
    void aLargeOlderPodKeepsTheOnlyNodeThatItFitsOn() {
        addNodes(30, "main", 32);
        addNodes(1, "large", 64);
        submit(of("busy").onNodesWith("pool", "main"), "old", BACKLOG, 0);
        submit(of("busy").cpu(64_000), "large", 1, 0);
        submit(of("rival").onNodesWith("pool", "large"), "rival", 1, 0);
        assertThat(schedule()).contains("large-0").doesNotContain("rival-0");
    }
}
