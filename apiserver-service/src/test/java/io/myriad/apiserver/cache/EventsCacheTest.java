package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import io.myriad.api.GroupVersionResource;
import io.myriad.api.codec.Envelope;
import io.myriad.api.codec.ProtobufWriter;
import io.myriad.api.schema.Resource;
import io.myriad.api.schema.Schema;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage.WatchQuery;
import io.myriad.apiserver.storage.ProtobufIndexer;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.apiserver.storage.WatchCursor.EventType;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** Events are written and read one by one before their cache is filled, which takes long in a large cluster. */
@Timeout(60)
class EventsCacheTest {
    private static final Resource EVENTS = Schema.builtin().resource(new GroupVersionResource("", "v1", "events"));

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final StorageKeys keys = new StorageKeys("/registry/");
    private final StoreWatcher feed = new StoreWatcher(store, keys.root(),
            new CacheMemory(1 << 20, 0, 1 << 20, 16 << 20));

    @BeforeEach
    void start() {
        feed.start();
    }

    @AfterEach
    void stop() {
        feed.close();
    }

    private WatchCache cache(Duration deferral) {
        return new WatchCache("events", new ResourceStore(store, keys.builtin(EVENTS),
                new ProtobufIndexer(EVENTS.type(), Map.of()),
                new CacheMetrics(new SimpleMeterRegistry(), "", "events")),
                feed, null, new InitializationPolicy(deferral, Integer.MAX_VALUE, List.of()), CacheFixture.SMALL,
                System::nanoTime);
    }

    private static byte[] event(String message) {
        ObjectNode event = JsonNodeFactory.instance.objectNode().put("message", message);
        event.putObject("metadata").put("name", "e").put("namespace", "a");
        return ProtobufWriter.write(event, EVENTS.type());
    }

    @Test
    void listsAndWatchesFillIt() {
        WatchCache events = cache(Duration.ofHours(1));
        CachedObject created = events.create("a", "e", event("one"), 60);
        CachedObject read = events.get("a", "e", "");
        assertThat(read).isNotNull();
        assertThat(read.resourceVersion()).isEqualTo(created.resourceVersion());
        CachedObject replaced = events.replace(read, event("two"), 60);
        assertThat(replaced).isNotNull();
        assertThat(events.isReady()).isFalse();

        try (WatchCursor watch = events.watch(new WatchQuery(CacheFixture.select("", "", ""),
                Long.toString(created.resourceVersion()), null, true), () -> {})) {
            assertThat(events.isReady()).isTrue();
            WatchCursor.Event next = watch.poll();
            assertThat(next).as("what was written before the cache was filled").isNotNull();
            assertThat(next.type()).isEqualTo(EventType.MODIFIED);
            assertThat(next.resourceVersion()).isEqualTo(replaced.resourceVersion());
        }
    }

    @Test
    void aHistoryOfSeveralSlicesIsReplayedWhileWritesContinue() throws InterruptedException {
        int past = 2 * CacheCore.REPLAY_SLICE + 100;
        long start = write(0);
        IntStream.rangeClosed(1, past).forEach(this::write);
        WatchCache events = cache(Duration.ofHours(1));
        Thread writer = Thread.startVirtualThread(() -> IntStream.range(past + 1, 2 * past).forEach(this::write));

        try (WatchCursor watch = events.watch(new WatchQuery(CacheFixture.select("", "", ""), Long.toString(start),
                null, true), () -> {})) {
            writer.join();
            events.consistent();
            assertThat(Stream.generate(watch::poll).takeWhile(Objects::nonNull).map(next -> next.object().name()))
                    .isEqualTo(IntStream.range(1, 2 * past).mapToObj(number -> "e" + number).toList());
        }
    }

    private long write(int number) {
        return store.create(keys.builtin(EVENTS).key("a", "e" + number), Envelope.wrap("v1", "Event", event("m")), 0);
    }

    @Test
    void aBurstFillsItAtOnce() {
        WatchCache events = cache(Duration.ofHours(1));
        events.create("a", "e", event("x".repeat(20_000)), 60);
        assertThat(events.isReady()).isTrue();
    }

    @Test
    void isFilledLaterOtherwiseSoThatItsMemoryCounts() {
        WatchCache events = cache(Duration.ofMillis(10));
        events.create("a", "e", event("one"), 60);
        Await.until("the cache is filled", () -> events.status().objects() == 1);
    }
}
