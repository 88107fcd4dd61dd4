package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.myriad.apiserver.storage.ObjectStorage.WatchQuery;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.apiserver.storage.WatchCursor.EventType;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;
import io.myriad.apiserver.storage.testing.TestPods;

import static org.assertj.core.api.Assertions.assertThat;

/** A streaming list that takes longer than events stay in the history. */
class SlowInitialEventsTest {
    private static final int PODS = 30;
    private static final int WRITES_PER_STEP = 10;
    private static final CacheLimits LIMITS = new CacheLimits(4, 1 << 14, 75_000, 1 << 30, 1 << 20, 16, 2_000, 5_000,
            1 << 20, 0);

    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final StorageKeys keys = new StorageKeys("/registry/");
    private final StoreWatcher feed = new StoreWatcher(store, keys.root(),
            new CacheMemory(1 << 30, 0, 1 << 20, 1 << 20));
    private final AtomicLong nanos = new AtomicLong();
    private final WatchCache cache = new WatchCache("pods",
            new ResourceStore(store, keys.builtin(TestPods.resource()), TestPods.indexer(),
                    new CacheMetrics(new SimpleMeterRegistry(), "", "pods")),
            feed, null, InitializationPolicy.of("pods"), LIMITS, nanos::get);
    private int created;

    @BeforeEach
    void fill() {
        feed.start();
        create(PODS);
    }

    @AfterEach
    void stop() {
        feed.close();
    }

    @Test
    void aClientThatKeepsReadingGetsTheEventsThatFollowItsList() {
        try (WatchCursor watch = watch()) {
            List<EventType> types = new ArrayList<>();
            for (int i = 0; i < PODS; i++) {
                types.add(watch.poll().type());
                pass(10);
            }
            types.addAll(rest(watch));

            assertThat(types).doesNotContain(EventType.ERROR).hasSize(created + 1);
        }
    }

    @Test
    void aClientThatStopsReadingDoesNotKeepTheHistory() {
        try (WatchCursor watch = watch()) {
            pass(10);
            assertThat(watch.poll()).isNotNull();
            pass(100);

            assertThat(rest(watch)).endsWith(EventType.BOOKMARK, EventType.ERROR);
        }
    }

    private WatchCursor watch() {
        return cache.watch(new WatchQuery(CacheFixture.select("", "", ""), "", true, true), () -> {});
    }

    private static List<EventType> rest(WatchCursor watch) {
        List<EventType> types = new ArrayList<>();
        for (WatchCursor.Event event = watch.poll(); event != null; event = watch.poll()) {
            types.add(event.type());
        }
        return types;
    }

    private void pass(int seconds) {
        create(WRITES_PER_STEP);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        CompletableFuture.runAsync(cache.core()::trim, feed.writer()).join();
    }

    private void create(int pods) {
        for (int i = 0; i < pods; i++) {
            String name = "p" + created++;
            assertThat(cache.create("a", name, TestPods.pod("a", name, "n1", Map.of(), "1"), 0)).isNotNull();
        }
        cache.consistent();
    }
}
