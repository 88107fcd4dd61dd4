package io.myriad.apiserver.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.myriad.api.schema.Schema;
import io.myriad.apiserver.share.RequestContext;
import io.myriad.apiserver.share.Share;
import io.myriad.apiserver.share.Urgency;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ObjectStorage;
import io.myriad.apiserver.storage.StorageKeys;
import io.myriad.apiserver.storage.testing.LargePods;
import io.myriad.apiserver.storage.testing.TestPods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The memory limit and the costs of a cache whose objects share bases. */
class LargeObjectsTest {
    private static final int PODS = 40;
    private static final ObjectStorage.ListQuery ALL = CacheFixture.query(CacheFixture.select("", "", ""));

    private final Random random = new Random(1);
    private final long limit = (PODS + 1) * CacheMemory.sizeOf(LargePods.object(LargePods.tree(0, "p10", random)))
            - 1_000;
    private final CacheLimits limits = new CacheLimits(16, 256, 75_000, limit, 1 << 20, 8, 2_000, 5_000, 8 << 20, 0);

    @Test
    void acceptedPodsStillFitWhenTheyAllDifferAndAfterARestart() {
        try (CacheFixture fixture = new CacheFixture(1, limits)) {
            List<CachedObject> pods = fill(fixture.cache);
            assertThatThrownBy(() -> create(fixture.cache, "p99", 0)).hasMessageContaining("insufficient storage");

            for (int i = 0; i < PODS; i++) {
                pods.set(i, fixture.cache.replace(pods.get(i),
                        LargePods.message(LargePods.tree(i + 1, pods.get(i).name(), random)), 0));
            }

            assertHolds(fixture.cache, fixture.metrics, pods);
            SimpleMeterRegistry metrics = new SimpleMeterRegistry();
            try (Storages restarted = new Storages(Schema.builtin(), new StorageKeys("/registry/"), fixture.store,
                    Map.of(), any -> TestPods.SELECTABLE, metrics, limits)) {
                restarted.start();
                assertHolds(restarted.builtin(TestPods.resource()), metrics, pods);
            }
        }
    }

    @Test
    void sharedBytesCountOnceAsFarAsTheSpareHeapHoldsThePodsWhenTheyAllDiffer() {
        CacheLimits spare = new CacheLimits(16, 256, 75_000, limit / 2, 1 << 20, 8, 2_000, 5_000, 8 << 20, limit / 2);
        try (CacheFixture fixture = new CacheFixture(4, spare)) {
            List<CachedObject> pods = new ArrayList<>();
            assertThatThrownBy(() -> {
                while (pods.size() <= 2 * PODS) {
                    pods.add(create(fixture.cache, "p" + (10 + pods.size()), 0));
                    fixture.cache.consistent();
                }
            }).hasMessageContaining("insufficient storage");
            assertThat(pods.size()).isBetween(PODS - 2, PODS);

            for (int i = 0; i < pods.size(); i++) {
                pods.set(i, fixture.cache.replace(pods.get(i),
                        LargePods.message(LargePods.tree(i + 1, pods.get(i).name(), random)), 0));
            }
            assertHolds(fixture.cache, fixture.metrics, pods);

            pods.forEach(fixture.cache::remove);
            assertHolds(fixture.cache, fixture.metrics, List.of());
        }
    }

    @Test
    void objectsThatShareNothingGetNoneOfTheSpareHeap() {
        CacheLimits spare = new CacheLimits(16, 256, 75_000, limit, 1 << 20, 8, 2_000, 5_000, 8 << 20, limit);
        try (CacheFixture fixture = new CacheFixture(5, spare)) {
            for (int i = 0; i < PODS; i++) {
                create(fixture.cache, "p" + (10 + i), i);
            }
            fixture.cache.consistent();

            assertThatThrownBy(() -> create(fixture.cache, "p99", 0)).hasMessageContaining("insufficient storage");
        }
    }

    @Test
    void objectsThatExpireDoNotTakeTheLastRoom() {
        try (CacheFixture fixture = new CacheFixture(2, limits)) {
            assertThat(fixture.cache.remove(fill(fixture.cache).getFirst())).isNotNull();
            fixture.cache.consistent();

            assertThat(fixture.cache.storeWatcher().memory().roomForExpiring(0)).isEqualTo(limits.objectBytes() / 100);
            assertThat(create(fixture.cache, "p99", 0)).isNotNull();
        }
    }

    @Test
    void aWriteIsChargedForItsBytesAndTheCacheKnowsTheFullSize() {
        AtomicLong now = new AtomicLong();
        Share share = new Share("flow", new Share.Terms("level", 1, Double.POSITIVE_INFINITY), now::get);
        try (CacheFixture fixture = new CacheFixture(3, limits)) {
            List<CachedObject> pods = new ArrayList<>();
            new RequestContext("user", share, Urgency.BULK, new RequestContext.Account() {})
                    .run(() -> pods.addAll(fill(fixture.cache)));
            now.set(TimeUnit.SECONDS.toNanos(1));

            double secondsAt100Megabytes = pods.stream().mapToLong(CachedObject::size).sum() / 1e8;
            assertThat(share.load()).isBetween(secondsAt100Megabytes / 2, secondsAt100Megabytes);
            CachedObject last = pods.getLast();
            assertThat(fixture.cache.cachedSize(last.namespace(), last.name())).isEqualTo(last.size());
            assertThat(fixture.cache.cachedSize(last.namespace(), "missing")).isZero();
        }
    }

    private List<CachedObject> fill(WatchCache cache) {
        List<CachedObject> pods = new ArrayList<>();
        for (int i = 0; i < PODS; i++) {
            pods.add(create(cache, "p" + (10 + i), 0));
        }
        cache.consistent();
        return pods;
    }

    private CachedObject create(WatchCache cache, String name, long template) {
        return cache.create("shop", name, LargePods.message(LargePods.tree(template, name, random)), 0);
    }

    private void assertHolds(ObjectStorage cache, SimpleMeterRegistry metrics, List<CachedObject> pods) {
        assertThat(cache.list(ALL).items().stream().map(CachedObject::bytes))
                .containsExactlyElementsOf(pods.stream().map(CachedObject::bytes).toList());
        assertThat((long) metrics.get("myriad_cache_memory_bytes").tag("part", "objects").gauge().value())
                .isEqualTo(pods.stream().mapToLong(CacheMemory::sizeOf).sum()).isLessThanOrEqualTo(limit);
    }
}
