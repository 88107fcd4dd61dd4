package io.myriad.apiserver.cache;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;
import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.testing.TestPods;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A cache that may hold very little. */
class CacheMemoryTest {
    private static final CacheLimits LIMITS = new CacheLimits(16, 256, 75_000, 40_000, 20_000, 8, 2_000, 5_000,
            1 << 20, 0);
    private static final Map<String, String> LARGE = Map.of("text", "x".repeat(10_000));

    @Test
    void rejectsWhatAddsAndTakesWhatDoesNot() {
        try (CacheFixture fixture = new CacheFixture(5, LIMITS)) {
            WatchCache cache = fixture.cache;
            CachedObject first = fixture.create("a", "p0", "n1", LARGE);
            for (int i = 1; i < 3; i++) {
                fixture.create("a", "p" + i, "n1", LARGE);
            }
            cache.consistent();

            assertThatThrownBy(() -> fixture.create("a", "p3", "n1", LARGE)).isInstanceOfSatisfying(
                    StatusException.class, refused -> assertThat(refused.status().code()).isEqualTo(507))
                    .hasMessageContaining("insufficient storage");
            assertThatThrownBy(() -> cache.replace(first, TestPods.pod("a", "p0", "n1",
                    Map.of("text", "x".repeat(30_000)), "1"), 0)).isInstanceOf(StatusException.class);
            CachedObject marked = cache.replace(first, TestPods.pod("a", "p0", "n2", LARGE, "1"), 0);
            assertThat(marked).as("as large as before").isNotNull();
            assertThat(cache.remove(marked)).isNotNull();
            cache.consistent();

            assertThat(fixture.create("a", "p3", "n1", LARGE)).as("there is room again").isNotNull();
        }
    }

    @Test
    void estimatesTheEncodedSize() {
        try (CacheFixture fixture = new CacheFixture(7, LIMITS)) {
            int size = fixture.create("a", "p0", "n1", LARGE).size() + fixture.create("a", "p1", "n1", LARGE).size();
            fixture.cache.consistent();
            assertThat(fixture.metrics.get("apiserver_resource_size_estimate_bytes").gauge().value()).isEqualTo(size);
        }
    }

    @Test
    void givesUpTheHistoryOfWhatIsReplacedMost() {
        try (CacheFixture fixture = new CacheFixture(6, LIMITS)) {
            WatchCache cache = fixture.cache;
            CachedObject hot = fixture.create("a", "hot", "n1", LARGE);
            for (int i = 0; i < 100; i++) {
                hot = cache.replace(hot, TestPods.pod("a", "hot", "n" + i, LARGE, "1"), 0);
            }
            cache.consistent();
            assertThat(fixture.metrics.get("myriad_cache_memory_bytes").tag("part", "history").gauge().value())
                    .isBetween(1.0, 35_000.0);
            assertThat(fixture.metrics.get("myriad_cache_memory_bytes").tag("part", "objects").gauge().value())
                    .isBetween(10_000.0, 12_000.0);
        }
    }
}
