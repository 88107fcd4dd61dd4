package io.myriad.api.cache;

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
}
