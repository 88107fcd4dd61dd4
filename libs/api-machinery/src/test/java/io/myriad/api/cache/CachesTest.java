package io.myriad.api.cache;

import com.github.benmanes.caffeine.cache.Cache;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class CachesTest {
    @Test
    void theBoundHoldsAfterEveryWrite() {
        Cache<Integer, String> bySize = Caches.withMaximumSize(10);
        Cache<Integer, String> byWeight = Caches.withMaximumWeight(100, (key, value) -> value.length());
        for (int i = 1; i <= 1000; i++) {
            bySize.put(i, "twenty characters...");
            byWeight.put(i, "twenty characters...");
            assertThat(bySize.estimatedSize()).isEqualTo(Math.min(i, 10));
            assertThat(byWeight.estimatedSize()).isEqualTo(Math.min(i, 5));
        }
    }
}
