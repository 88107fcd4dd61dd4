package io.myriad.apiserver.storage;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;

import static org.assertj.core.api.Assertions.assertThat;

class EventBasesTest {
    private static final Resource EVENTS = Schema.builtin().resource(new GroupVersionResource("", "v1", "events"));

    private final Indexer indexer = new ProtobufIndexer(EVENTS.type(), Map.of("reason", List.of("reason"), "type",
            List.of("type"), "involvedObject.name", List.of("involvedObject", "name"), "involvedObject.resourceVersion",
            List.of("involvedObject", "resourceVersion")));
    private final EventBases bases = new EventBases(indexer);
    private final Random random = new Random(1);

    private CachedObject event(String reason) {
        ObjectNode event = (ObjectNode) JsonMapper.shared().readTree("""
                {"metadata": {"name": "%2$s.18f95e239215eac1", "namespace": "shop", "uid": "%3$s",
                  "creationTimestamp": "%5$s", "labels": {"pod": "%2$s"},
                  "managedFields": [{"manager": "kubelet", "operation": "Update", "apiVersion": "v1", "time": "%5$s",
                   "fieldsType": "FieldsV1", "fieldsV1": {"f:count": {}, "f:firstTimestamp": {}, "f:involvedObject": {},
                    "f:lastTimestamp": {}, "f:message": {}, "f:reason": {}, "f:reportingComponent": {},
                    "f:reportingInstance": {}, "f:source": {"f:component": {}, "f:host": {}}, "f:type": {}}}]},
                 "involvedObject": {"kind": "Pod", "namespace": "shop", "name": "%2$s", "uid": "%4$s",
                  "apiVersion": "v1", "fieldPath": "spec.containers{web}"},
                 "reason": "%1$s", "message": "%1$s container web", "type": "Normal", "count": 1,
                 "source": {"component": "kubelet", "host": "%6$s"}, "firstTimestamp": "%5$s", "lastTimestamp": "%5$s",
                 "reportingComponent": "kubelet", "reportingInstance": "%6$s"}""".formatted(reason,
                "web-" + random.nextInt(100_000), uid(), uid(), "2026-03-01T10:00:" + random.nextInt(10, 60) + "Z",
                "node-" + random.nextInt(10_000)));
        return new CachedObject("shop", "e", ProtobufWriter.write(event, EVENTS.type()), 1);
    }

    private UUID uid() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    @Test
    void eventsTakeHalfOfTheirSizeAndReadTheSame() {
        for (int i = 0; i < 300; i++) {
            CachedObject whole = event(List.of("Pulled", "Created", "Started").get(i % 3));
            CachedObject shared = bases.share(whole);

            assertThat(shared.head().length).isLessThan(whole.size() / 2);
            assertThat(shared.bytes()).isEqualTo(whole.bytes());
            assertThat(indexer.label(shared, "pod")).isEqualTo(indexer.label(whole, "pod")).isNotNull();
            for (String field : indexer.selectableFields()) {
                assertThat(indexer.field(shared, field)).as(field).isEqualTo(indexer.field(whole, field));
            }
        }
    }

    @Test
    void reasonsBeyondTheLimitGetNoBase() {
        IntStream.range(0, EventBases.MAX_REASONS).forEach(number -> bases.share(event("Reason" + number)));
        CachedObject further = event("Further");

        assertThat(bases.share(further)).isSameAs(further);
        assertThat(bases.share(event("Reason0"))).isInstanceOf(DeltaObject.class);
    }

    @Test
    void anUnreadableEventStaysUnreadable() {
        CachedObject unreadable = new CachedObject.Unreadable("shop", "e", 1, "/registry/events/shop/e", true, "cut");

        assertThat(bases.share(unreadable)).isSameAs(unreadable);
    }

    @Test
    void aSharedEventCountsWithItsFullSize() {
        CachedObject shared = bases.share(event("Pulled"));
        ObjectSizes sizes = new ObjectSizes();

        sizes.add(shared);
        assertThat(sizes.residentBytes()).isEqualTo(shared.size());
        sizes.remove(shared);
        assertThat(sizes.residentBytes()).isZero();
    }
}
