package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.api.selector.FieldSelector;
import io.myriad.api.selector.LabelSelector;
import io.myriad.api.tree.JsonNodes;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.Indexer;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;

/** Events may use 40 % of 1 MiB, which is room for about 1,000 of them. */
@Timeout(60)
final class EventEvictionTest {
    private static final Resource EVENTS = Schema.builtin().resource(new GroupVersionResource("", "v1", "events"));
    private static final long LIMIT = 1 << 20;

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final List<StoreWatcher> watchers = new ArrayList<>();
    private final WatchCache events = server();

    private WatchCache server() {
        StorageKeys keys = new StorageKeys("/registry/");
        StoreWatcher watcher = new StoreWatcher(store, keys.root(), new CacheMemory(LIMIT, 0, LIMIT, LIMIT));
        watchers.add(watcher);
        watcher.start();
        Indexer indexer = new ProtobufIndexer(EVENTS.type(), Map.of("type", List.of("type"), "involvedObject.name",
                List.of("involvedObject", "name"), "involvedObject.kind", List.of("involvedObject", "kind")));
        WatchCache cache = new WatchCache("events",
                new ResourceStore(store, keys.builtin(EVENTS), indexer, new CacheMetrics(metrics, "", "events")),
                watcher, null, InitializationPolicy.of("events"), CacheFixture.SMALL, System::nanoTime);
        cache.start().join();
        return cache;
    }

    @AfterEach
    void stop() {
        watchers.forEach(StoreWatcher::close);
    }

    private static void create(WatchCache server, String type, int from, int to) {
        for (int i = from; i < to; i++) {
            ObjectNode event = JsonNodes.FACTORY.objectNode().put("type", type).put("message", "x".repeat(100));
            event.putObject("metadata").put("name", name(type, i)).put("namespace", "a");
            event.putObject("involvedObject").put("kind", "Pod").put("name", "pod-" + i);
            server.create("a", name(type, i), ProtobufWriter.write(event, EVENTS.type()), 3_600);
            server.consistent();
        }
    }

    private static String name(String type, int number) {
        return type + "-" + (10_000 + number);
    }

    private List<String> stored(String type) {
        return events.consistent().state().tree().list().stream().map(CachedObject::name)
                .filter(name -> name.startsWith(type)).toList();
    }

    private void assertKeepsTheLatest(String type, int created, int atLeast) {
        List<String> stored = stored(type);
        assertThat(stored).hasSizeBetween(atLeast, created - 1).isEqualTo(
                IntStream.range(created - stored.size(), created).mapToObj(i -> name(type, i)).toList());
        assertThat(events.core().objectBytes()).isLessThanOrEqualTo(LIMIT * 41 / 100);
    }

    @Test
    void oldNormalEventsGiveWayAndOlderWarningsStay() {
        create(events, "Warning", 0, 300);
        create(events, "Normal", 0, 2_000);
        create(events, "Warning", 300, 400);

        assertThat(stored("Warning")).hasSize(400);
        assertKeepsTheLatest("Normal", 2_000, 500);
        assertThat(metrics.get("myriad_evicted_events").tag("type", "Normal").counter().count())
                .isEqualTo(2_000 - stored("Normal").size());
    }

    @Test
    void theOldestWarningsGoWhenWarningsFillTheRoom() {
        create(events, "Warning", 0, 2_000);
        create(events, "Normal", 0, 50);

        assertKeepsTheLatest("Warning", 2_000, 800);
        assertThat(stored("Normal")).hasSize(50);
    }

    @Test
    void aFailedDeletionDoesNotFailTheNewEvent() {
        create(events, "Normal", 0, 2_000);
        store.failAfterNextWrite(new StatusException(Status.internal("the response was lost")));
        create(events, "Warning", 0, 1);
        assertThat(stored("Warning")).hasSize(1);
    }

    @Test
    void twoServersTogetherDeleteNoMoreThanOne() {
        WatchCache other = server();
        for (int i = 0; i < 2_000; i++) {
            WatchCache server = i % 2 == 0 ? events : other;
            server.consistent();
            create(server, "Normal", i, i + 1);
        }
        assertKeepsTheLatest("Normal", 2_000, 900);
    }

    @Test
    void theFirstListForAnObjectUsesAnIndexAndBuildsNoOther() {
        create(events, "Normal", 0, 900);
        for (int i = 0; i < 5; i++) {
            ObjectStorage.ListResult result = events.list(new ObjectStorage.ListQuery(
                    new Selection("", LabelSelector.everything(),
                            FieldSelector.parse("involvedObject.kind=Pod,involvedObject.name=pod-7")),
                    "", ObjectStorage.VersionMatch.UNSET, 0, ""));
            assertThat(result.items()).map(CachedObject::name).containsExactly(name("Normal", 7));
            assertThat(result.scanned()).isOne();
        }
        create(events, "Normal", 900, 901);
        assertThat(events.core().indexes().count()).isOne();
    }
}
