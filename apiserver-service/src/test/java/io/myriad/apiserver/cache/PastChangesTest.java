package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.api.GroupVersionKind;
import io.myriad.api.GroupVersionResource;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;
import io.myriad.apiserver.storage.ObjectStorage.WatchQuery;
import io.myriad.apiserver.storage.Selection;
import io.myriad.apiserver.storage.WatchCursor;
import io.myriad.apiserver.storage.testing.TestPods;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** An API server that has just started serves watches that began at another one, as far as the store's history reaches. */
class PastChangesTest {
    private static final Selection ALL = CacheFixture.select("", "", "");
    private static final int WRITES = 300;

    private static void write(CacheFixture fixture, Random random) {
        String name = "p" + random.nextInt(40);
        if (random.nextInt(4) == 0) {
            fixture.removeElsewhere("a", name);
        } else {
            fixture.writeElsewhere("a", name, "v" + random.nextInt());
        }
    }

    private static List<String> events(CacheFixture fixture, long from, int expected) {
        List<String> events = new ArrayList<>();
        try (WatchCursor cursor = fixture.cache.watch(new WatchQuery(ALL, Long.toString(from), null, true), () -> {})) {
            Await.until("the watch has got " + expected + " events", () -> {
                for (WatchCursor.Event event = cursor.poll(); event != null; event = cursor.poll()) {
                    events.add(event.object() == null
                            ? event.type() + " " + event.status()
                            : event.type() + " " + CacheFixture.show(event.object()));
                }
                return events.size() >= expected;
            });
        }
        return events;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void watchesGoOnFromBeforeTheStart(long seed) {
        Random random = new Random(seed);
        try (CacheFixture fixture = new CacheFixture(seed, CacheFixture.SMALL)) {
            for (int i = 0; i < WRITES; i++) {
                write(fixture, random);
            }
            // More is written while the past is being read.
            fixture.store.afterRange(() -> write(fixture, random));
            fixture.cache.list(CacheFixture.query(ALL));
            fixture.store.afterRange(() -> {});
            write(fixture, random);
            for (long from : new long[]{2, random.nextLong(2, WRITES), fixture.store.revisions().revision() - 1}) {
                List<String> expected = fixture.expectedEvents(fixture.store.history(), ALL, from);
                assertThat(events(fixture, from, expected.size())).as("from %d", from).isEqualTo(expected);
                assertThat(fixture.cache.list(new ListQuery(ALL, Long.toString(from), VersionMatch.EXACT, 0, ""))
                        .items().stream().map(CacheFixture::show).toList()).as("list at %d", from)
                        .isEqualTo(fixture.expectedList(fixture.store.history(), ALL, from));
            }
        }
    }

    @Test
    void aCompactedPastIsLeftOut() {
        try (CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL)) {
            Random random = new Random(1);
            for (int i = 0; i < WRITES; i++) {
                write(fixture, random);
            }
            long compacted = fixture.store.revisions().revision() - 10;
            fixture.store.compact(compacted);
            List<String> expected = fixture.expectedEvents(fixture.store.history(), ALL, compacted);
            assertThat(events(fixture, compacted, expected.size())).isEqualTo(expected);
            assertThat(events(fixture, compacted - 1, 1).getFirst()).startsWith("ERROR").contains("410");
        }
    }

    @Test
    void aPastThatTakesTooMuchMemoryIsShortenedWithoutASecondList() {
        CacheLimits little = new CacheLimits(64, 1 << 14, 75_000, 1 << 30, 64L << 20, 16, 2_000, 5_000, 10_000, 0);
        try (CacheFixture fixture = new CacheFixture(1, little)) {
            for (int i = 0; i < WRITES; i++) {
                fixture.writeElsewhere("a", "p", "v" + i);
            }
            AtomicInteger lists = new AtomicInteger();
            fixture.store.afterRange(lists::incrementAndGet);
            assertThat(fixture.cache.list(CacheFixture.query(ALL)).items()).hasSize(1);
            assertThat(lists).hasValue(1);
            assertThat(events(fixture, fixture.store.revisions().revision() - 1, 1).getFirst()).startsWith("MODIFIED");
            assertThat(events(fixture, 2, 1).getFirst()).startsWith("ERROR");
            assertThat(fixture.metrics.get("myriad_cache_memory_bytes").tag("part", "loading").gauge().value())
                    .isZero();
        }
    }

    @Test
    void watchesOfACustomResourceWithoutObjectsResumeFromItsDefinition() {
        try (CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL)) {
            fixture.writeElsewhere("a", "before", "1");
            long defined = fixture.store.create(
                    "/registry/apiextensions.k8s.io/customresourcedefinitions/shops.example.com",
                    new byte[1], 0);
            fixture.writeElsewhere("a", "after", "1");
            var shops = fixture.storages.custom(new GroupVersionResource("example.com", "v1", "shops"), true,
                    new GroupVersionKind("example.com", "v1", "Shop"), TestPods.indexer());

            try (WatchCursor resumed = shops.watch(new WatchQuery(ALL, Long.toString(defined), null, true), () -> {});
                    WatchCursor early = shops.watch(new WatchQuery(ALL, Long.toString(defined - 1), null, true),
                            () -> {})) {
                assertThat(resumed.poll()).isNull();
                assertThat(early.poll().status().code()).isEqualTo(410);
            }
        }
    }
}
