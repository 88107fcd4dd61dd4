package io.myriad.control.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.control.informer.ObjectKey;

import static org.assertj.core.api.Assertions.assertThat;

final class FairWorkQueueTest {
    private final AtomicLong nanos = new AtomicLong();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final QueueMetrics metrics = new QueueMetrics("test", registry);
    private final Backlogs backlogs = new Backlogs();
    private final WorkQueue<ObjectKey> queue = newQueue();

    private WorkQueue<ObjectKey> newQueue() {
        return new WorkQueue<>("test", WorkQueue.KEYS_MAX_DEFAULT, WorkQueue.DEFAULT_BACKOFF, nanos::get, new Random(1),
                metrics, backlogs, key -> key.name().startsWith("large") ? 80 : 1);
    }

    private void add(String namespace, int keys) {
        IntStream.range(0, keys).forEach(i -> queue.add(new ObjectKey(namespace, Integer.toString(i))));
    }

    private List<String> process(int keys) {
        List<String> taken = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            ObjectKey key = queue.poll();
            taken.add(key.toString());
            queue.done(key);
        }
        return taken;
    }

    @Test
    void backlogsTakeTurnsAndKeepTheirOrder() {
        add("a", 100);
        add("b", 200);
        List<String> taken = process(12);
        assertThat(taken).filteredOn(key -> key.startsWith("b/")).startsWith("b/0", "b/1", "b/2");
        assertThat(taken).filteredOn(key -> key.startsWith("a/")).startsWith("a/0", "a/1", "a/2");
    }

    @Test
    void aBacklogInAnotherQueueCounts() {
        WorkQueue<ObjectKey> deployments = newQueue();
        for (int team = 0; team < 1_000; team++) {
            add("team-" + team, 1);
            for (int i = 0; i < 14; i++) {
                deployments.add(new ObjectKey("team-" + team, Integer.toString(i)));
            }
        }
        add("other", 1);
        assertThat(process(2)).contains("other/0");

        deployments.close();
        assertThat(backlogs.of("team-999")).isOne();
        process(999);
        assertThat(backlogs.of("team-999")).isZero();
    }

    @Test
    void aNamespaceThatHasFallenBehindStillOvertakesLargerBacklogs() {
        IntStream.range(0, 1_000).forEach(team -> add("team-" + team, 40));
        add("other", 20);
        assertThat(process(40)).filteredOn(key -> key.startsWith("other")).hasSize(20);
    }

    @Test
    void aSingleKeyDoesNotWaitForARoundOfAllBacklogs() {
        IntStream.range(0, 1_000).forEach(team -> add("team-" + team, 16));
        process(10);
        add("other", 1);
        assertThat(process(2)).contains("other/0");
    }

    @Test
    void singleKeysDoNotStarveABacklog() {
        add("busy", 10);
        List<String> taken = new ArrayList<>();
        for (int team = 0; team < 40; team++) {
            add("team-" + team, 1);
            taken.addAll(process(1));
        }
        assertThat(taken).filteredOn(key -> key.startsWith("busy")).hasSizeGreaterThan(4);
    }

    private List<ObjectKey> takeAll() {
        List<ObjectKey> working = new ArrayList<>();
        for (ObjectKey key = queue.poll(); key != null; key = queue.poll()) {
            working.add(key);
        }
        return working;
    }

    @Test
    void aLargeBacklogLeavesTheSpareWorkersToOtherNamespaces() {
        queue.setWorkers(8);
        add("busy", 100);
        List<ObjectKey> working = takeAll();
        assertThat(working).hasSize(8);
        add("other", 3);
        assertThat(takeAll()).map(ObjectKey::namespace).containsExactly("other", "other", "other");
        queue.done(working.getFirst());
        assertThat(takeAll()).map(ObjectKey::toString).containsExactly("busy/8");
    }

    @Test
    void manyModerateBacklogsLeaveSpareWorkersToASmallerOne() {
        queue.setWorkers(32);
        IntStream.range(0, 900).forEach(team -> add("team-" + team, 16));
        assertThat(takeAll()).hasSizeBetween(33, 63);
        add("other", 5);
        assertThat(takeAll()).map(ObjectKey::namespace).hasSize(5).containsOnly("other");
    }

    @Test
    void aFewLargeKeysAreALargerBacklogThanManySmallOnes() {
        queue.setWorkers(32);
        IntStream.range(0, 900).forEach(team -> queue.add(new ObjectKey("team-" + team, "large")));
        assertThat(takeAll()).hasSize(32);
        add("other", 20);
        assertThat(takeAll()).map(ObjectKey::namespace).hasSize(20).containsOnly("other");
    }

    @Test
    void aQueueThatIsBehindIsNamedUntilItHasCaughtUp() {
        metrics.watch(queue);
        add("busy", 2);
        queue.addWithLowPriority(new ObjectKey("resync", "0"));
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(45));
        add("other", 1);
        assertThat(QueueDelays.warnings(registry)).containsExactly("the queue test is 45 s behind");

        process(3);
        assertThat(QueueDelays.warnings(registry)).isEmpty();
    }
}
