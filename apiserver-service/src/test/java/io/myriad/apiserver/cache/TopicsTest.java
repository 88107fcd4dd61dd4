package io.myriad.apiserver.cache;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.testing.TestPods;

import static org.assertj.core.api.Assertions.assertThat;

class TopicsTest {
    private static final int NODES = 2_000;
    private static final Topic.Key NODE_1 = new Topic.Key(Topic.Attribute.FIELD, "n1");

    private final Topics topics = new Topics(TestPods.indexer(), "spec.nodeName");
    private long sequence;

    @Test
    void aWatchFindsItsEventsWithoutThoseOfOthers() {
        Topic topic = topics.subscribe(cursor(), NODE_1);
        change("n1");
        long last = sequence;
        change("n2");
        change("n2");
        change("n1");

        assertThat(topic.next(last)).isEqualTo(sequence);
        assertThat(topic.next(sequence)).isGreaterThan(sequence);
    }

    @Test
    void aTopicIsRemovedAfterItsLastWatch() {
        CacheCursor watch = cursor();
        Topic topic = topics.subscribe(watch, NODE_1);
        topics.trim();
        assertThat(topics.size()).isOne();

        topics.unsubscribe(watch, topic);
        topics.trim();
        assertThat(topics.size()).isZero();
    }

    /** As kubelets need it that come from another server, which this one has had no topics for. */
    @Test
    void fingerprintsTellTheEventsOfANodeFromNearlyAllOthers() {
        long[] events = IntStream.range(0, NODES).mapToLong(node -> change("node-" + node)).toArray();
        long byChance = 0;
        for (int node = 0; node < NODES; node++) {
            long wanted = fingerprintOf("", "spec.nodeName=node-" + node);
            assertThat(Fingerprint.mayContain(events[node], wanted)).isTrue();
            byChance += LongStream.of(events).filter(event -> Fingerprint.mayContain(event, wanted)).count() - 1;
        }
        assertThat(byChance).isLessThan((long) NODES * NODES / 200);
    }

    @Test
    void anEventHasTheFingerprintOfEachWayToSelectIt() {
        long event = change("n1");
        assertThat(List.of(fingerprintOf("a", ""), fingerprintOf("", "metadata.name=p1"),
                fingerprintOf("a", "metadata.name=p1,spec.nodeName=n1"), fingerprintOf("", "spec.nodeName!=n2")))
                .allMatch(wanted -> Fingerprint.mayContain(event, wanted));
        assertThat(List.of(fingerprintOf("b", ""), fingerprintOf("a", "metadata.name=p2")))
                .noneMatch(wanted -> Fingerprint.mayContain(event, wanted));
    }

    private long fingerprintOf(String namespace, String fields) {
        return topics
                .fingerprintOf(new SelectionFilter(CacheFixture.select(namespace, "", fields), TestPods.indexer()));
    }

    private static CacheCursor cursor() {
        return new CacheCursor(null, null, false, () -> {});
    }

    /** A pod of a node is created, in a batch of its own. Returns the event's fingerprint. */
    private long change(String node) {
        sequence++;
        String name = "p" + sequence;
        CachedObject pod = new CachedObject("a", name, TestPods.pod("a", name, node, Map.of(), "1"), sequence);
        topics.begin(sequence);
        long fingerprint = topics.append(new CacheEvent(sequence, sequence, null, pod, 0));
        topics.publish();
        topics.wake(sequence + 1);
        return fingerprint;
    }
}
