package io.myriad.api.cache;

import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LruCacheTest {
    private final LruCache<String, Integer> cache = new LruCache<>(25_000);

    @Test
    void aNewEntryEvictsTheLeastRecentlyUsedHoweverOftenThatWasUsed() {
        cache.put("a", 1, 10_000);
        cache.put("b", 2, 10_000);
        for (int i = 0; i < 100; i++) {
            assertThat(cache.get("b")).isEqualTo(2);
        }
        assertThat(cache.get("a")).isEqualTo(1);
        cache.put("c", 3, 10_000);
        assertThat(cache.get("b")).isNull();
        assertThat(cache.get("a")).isEqualTo(1);
        assertThat(cache.get("c")).isEqualTo(3);
    }

    @Test
    void replacedAndOversizedEntriesTakeNoRoom() {
        cache.put("a", 1, 10_000);
        cache.put("b", 2, 10_000);
        cache.put("b", 3, 10_000);
        cache.put("b", 4, 30_000);
        assertThat(cache.get("b")).isNull();
        assertThat(cache.get("a")).isEqualTo(1);
    }

    @Test
    void dropsWhatHasNotBeenUsedForLong() {
        AtomicLong nanos = new AtomicLong();
        LruCache<String, String> idle = new LruCache<>(1 << 20, nanos::get);
        idle.put("used", "a", 1);
        idle.put("unused", "b", 1);
        nanos.addAndGet(Caches.IDLE_LIMIT.toNanos());
        assertThat(idle.get("used")).isEqualTo("a");
        nanos.incrementAndGet();

        idle.put("new", "c", 1);

        assertThat(idle.get("unused")).isNull();
        assertThat(idle.get("used")).isEqualTo("a");
    }
}
