package io.myriad.apiserver.cache;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

/** How long a starting server waits for a cache whose pages arrive one by one. */
@Timeout(60)
class WarmingTest {
    private static final Duration PATIENCE = Duration.ofMillis(10);
    private static final Duration DEADLINE = Duration.ofSeconds(20);
    /** Enough for three pages. */
    private static final int PODS = 900;
    private static final String NOTE = "x".repeat(16 << 10);

    private final CacheFixture fixture = new CacheFixture(1, CacheFixture.SMALL);
    private final Semaphore pages = new Semaphore(0);
    private final AtomicInteger questions = new AtomicInteger();

    @BeforeEach
    void readTheFirstPage() {
        for (int i = 0; i < PODS; i++) {
            fixture.writeElsewhere("a", "p" + i, NOTE);
        }
        fixture.store.compact(fixture.store.revisions().revision());
        fixture.store.afterRange(pages::acquireUninterruptibly);
        fixture.cache.start();
        readNextPage();
    }

    private void readNextPage() {
        int before = fixture.cache.progress();
        pages.release();
        Await.until("a page is read", DEADLINE, () -> fixture.cache.progress() > before);
        if (fixture.cache.progress() == PODS) {
            fixture.cache.start().join();
        }
    }

    @AfterEach
    void close() {
        pages.release(PODS);
        fixture.close();
    }

    @Test
    void waitsAsLongAsPagesArrive() {
        fixture.storages.warm(PATIENCE, () -> {
            questions.incrementAndGet();
            readNextPage();
            return true;
        });

        assertThat(fixture.cache.isReady()).isTrue();
        assertThat(questions).hasValue(2);
    }

    @Test
    void reportsEachPageAsProgress() {
        long first = fixture.storages.loadedObjects();
        readNextPage();

        assertThat(first).isPositive();
        assertThat(fixture.storages.loadedObjects()).isGreaterThan(first).isLessThan(PODS);
    }

    @Test
    void givesUpWhenNoPageArrives() {
        fixture.storages.warm(PATIENCE, () -> questions.incrementAndGet() > 0);

        assertThat(fixture.cache.isReady()).isFalse();
        assertThat(questions).hasValue(1);
    }

    @Test
    void givesUpWhenClientsHaveNoOtherServer() {
        fixture.storages.warm(PATIENCE, () -> {
            readNextPage();
            return false;
        });

        assertThat(fixture.cache.isReady()).isFalse();
    }
}
