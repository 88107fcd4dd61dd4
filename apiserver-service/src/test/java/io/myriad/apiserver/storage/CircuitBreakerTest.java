package io.myriad.apiserver.storage;

import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;
import io.myriad.apiserver.storage.testing.InMemoryKeyValueStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CircuitBreakerTest {
    private final AtomicLong nanos = new AtomicLong();
    private final InMemoryKeyValueStore store = new InMemoryKeyValueStore(new Random(1));
    private final CircuitBreaker breaker = new CircuitBreaker(store, nanos::get);

    private void assertAway() {
        assertThatThrownBy(breaker::revisions).isInstanceOfSatisfying(StatusException.class,
                failure -> assertThat(failure.status().code()).isEqualTo(503));
    }

    @Test
    void aStoreThatIsAwayIsAskedOnceASecond() {
        store.fail(StorageStatus.unavailable("test"));
        assertAway();
        store.fail(null);
        assertAway();
        assertThat(store.revisionRequests()).as("not asked").isZero();
        nanos.addAndGet(1_000_000_000);
        assertThat(breaker.revisions().revision()).isPositive();
        assertThat(breaker.create("a", new byte[0], 0)).isPositive();
    }

    @Test
    void afterALostWriteOtherCallsFailWithoutBeingSent() {
        store.fail(StorageStatus.unknownOutcome("test"));
        assertThatThrownBy(() -> breaker.create("a", new byte[0], 0)).isInstanceOf(WriteFailedException.class);
        store.fail(null);
        assertAway();
    }

    @Test
    void anAnswerIsNoFailure() throws Exception {
        store.fail(StorageStatus.insufficientStorage("test"));
        assertThatThrownBy(() -> breaker.create("a", new byte[0], 0)).isInstanceOf(StatusException.class);
        store.fail(null);
        assertThat(breaker.range("a", "b", 0, 1).items()).isEmpty();
    }
}
