package io.myriad.apiserver.cache;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.apiserver.storage.CachedObject;
import io.myriad.apiserver.storage.ContinueToken;
import io.myriad.apiserver.storage.ObjectStorage.ListQuery;
import io.myriad.apiserver.storage.ObjectStorage.ListResult;
import io.myriad.apiserver.storage.ObjectStorage.VersionMatch;
import io.myriad.apiserver.storage.Selection;

import static org.assertj.core.api.Assertions.assertThat;

/** A cache that is filled in several pages while the store is written to misses nothing. */
class CacheLoaderTest {
    private static final Selection ALL = CacheFixture.select("", "", "");
    /** More than the first page has. */
    private static final int PODS = 600;
    private static final int WRITES_MEANWHILE = 500;
    private static final int PATIENCE_SECONDS = 20;

    private static void write(CacheFixture fixture, int pods) {
        for (int i = 0; i < pods; i++) {
            fixture.writeElsewhere("a", "p%04d".formatted(i), "first");
        }
    }

    private static List<String> names(ListResult list) {
        return list.items().stream().map(CachedObject::name).toList();
    }

    /** Lists the pods, and compares them with what the store's history has. */
    private static ListResult check(CacheFixture fixture) {
        ListResult list = fixture.cache.list(CacheFixture.query(ALL));
        assertThat(list.items().stream().map(CacheFixture::show).toList())
                .isEqualTo(fixture.expectedList(fixture.store.history(), ALL, list.resourceVersion()));
        return list;
    }

    @Test
    void whatIsWrittenBetweenTwoPagesIsInTheCache() {
        try (CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL)) {
            write(fixture, PODS);
            fixture.store.compact(fixture.store.revisions().revision());
            AtomicInteger pages = new AtomicInteger();
            fixture.store.afterRange(() -> {
                if (pages.incrementAndGet() == 1) {
                    fixture.writeElsewhere("a", "a-new", "on the first page");
                    fixture.writeElsewhere("a", "p0001", "changed");
                    fixture.removeElsewhere("a", "p0002");
                    fixture.writeElsewhere("a", "z-new", "on the last page");
                    fixture.writeElsewhere("a", "p0598", "changed");
                    fixture.removeElsewhere("a", "p0599");
                }
            });
            assertThat(names(check(fixture))).hasSize(PODS).contains("a-new", "z-new").doesNotContain("p0002", "p0599");
            assertThat(pages).as("pages").hasValue(2);
            assertThat(fixture.cache.get("a", "a-new", "")).isNotNull();
        }
    }

    /** If each of them waited, they would take five minutes. */
    @Test
    @Timeout(60)
    void onlyTheFirstWritesWaitForACacheThatIsSlowToFill() {
        CacheLimits limits = new CacheLimits(64, 1 << 14, 75_000, 1 << 30, 64L << 20, 16, 2_000, 300, 1 << 20, 0);
        try (CacheFixture fixture = new CacheFixture(1, limits, false)) {
            for (int i = 0; i < 1_000; i++) {
                fixture.create("a", "p" + i, "n1", Map.of());
            }
            fixture.storages.start();
            fixture.cache.start().join();
            assertThat(check(fixture).items()).hasSize(1_000);
        }
    }

    @Test
    void pagesWhoseRevisionIsCompactedAreReadAgainFromTheStart() {
        try (CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL)) {
            write(fixture, PODS);
            fixture.store.compact(fixture.store.revisions().revision() - 1);
            AtomicInteger pages = new AtomicInteger();
            fixture.store.afterRange(() -> {
                if (pages.incrementAndGet() == 1) {
                    fixture.writeElsewhere("a", "a-new", "");
                    fixture.store.compact(fixture.store.revisions().revision());
                }
            });
            assertThat(names(check(fixture))).hasSize(PODS + 1).contains("a-new");
            assertThat(pages).as("pages, the first one twice").hasValue(3);
        }
    }

    @Test
    void aPageThatIsReadInPartsIsOfOneRevision() {
        try (CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL, false)) {
            write(fixture, 2 * PODS);
            long first = fixture.store.revisions().revision();
            AtomicInteger parts = new AtomicInteger();
            fixture.store.afterRange(() -> {
                if (parts.incrementAndGet() == 1) {
                    fixture.writeElsewhere("a", "a-new", "");
                }
            });
            ListQuery query = new ListQuery(ALL, "", VersionMatch.UNSET, 2 * PODS - 1, "");
            ListResult page = fixture.cache.list(query);
            assertThat(page.resourceVersion()).isEqualTo(first);
            assertThat(names(page)).doesNotContain("a-new");
            assertThat(ContinueToken.decode(page.continueToken()).resourceVersion()).isEqualTo(first);
            assertThat(parts).as("parts").hasValue(2);

            fixture.store.afterRange(() -> {
                if (parts.incrementAndGet() == 3) {
                    fixture.writeElsewhere("a", "a-newer", "");
                    fixture.store.compact(fixture.store.revisions().revision());
                }
            });
            page = fixture.cache.list(query);
            assertThat(page.resourceVersion()).isEqualTo(first + 2);
            assertThat(names(page)).contains("a-new", "a-newer");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aCacheThatIsFilledDuringWritesIsComplete(long seed) throws Exception {
        Random random = new Random(seed);
        try (CacheFixture fixture = new CacheFixture(seed, CacheFixture.SMALL);
                ExecutorService writer = Executors.newSingleThreadExecutor()) {
            String large = "x".repeat(16 << 10);
            for (int i = 0; i < 2 * PODS; i++) {
                fixture.writeElsewhere("ns" + random.nextInt(3), "p" + random.nextInt(2 * PODS), large);
            }
            fixture.store.compact(fixture.store.revisions().revision());
            Random between = new Random(random.nextLong());
            AtomicInteger pages = new AtomicInteger();
            fixture.store.afterRange(() -> {
                pages.incrementAndGet();
                writeSome(fixture, between);
            });
            Random meanwhile = new Random(random.nextLong());
            AtomicBoolean filled = new AtomicBoolean();
            Future<?> writes = writer.submit(() -> {
                for (int i = 0; i < WRITES_MEANWHILE && !filled.get(); i++) {
                    writeSome(fixture, meanwhile);
                }
            });
            try {
                check(fixture);
            } finally {
                filled.set(true);
            }
            writes.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            check(fixture);
            assertThat(pages).as("pages").hasValueGreaterThan(2);
        }
    }

    private static void writeSome(CacheFixture fixture, Random random) {
        for (int i = random.nextInt(20); i >= 0; i--) {
            String namespace = "ns" + random.nextInt(3);
            String name = "p" + random.nextInt(2 * PODS);
            if (random.nextInt(3) == 0) {
                fixture.removeElsewhere(namespace, name);
            } else {
                fixture.writeElsewhere(namespace, name, "small");
            }
        }
    }
}
