package io.myriad.apiserver.http.stream;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class ResponseBudgetTest {

    private static final long MIB = 1 << 20;
    private static final Duration LONG = Duration.ofMinutes(1);

    private final ResponseBudget budget = new ResponseBudget(100 * MIB);

    private CompletableFuture<ResponseBudget.Hold> waitingResponse(String user, long bytes)
            throws InterruptedException {
        CountDownLatch waits = new CountDownLatch(1);
        CompletableFuture<ResponseBudget.Hold> hold = CompletableFuture.supplyAsync(
                () -> Objects.requireNonNull(budget.await(user, bytes, LONG, waits::countDown)),
                Thread::startVirtualThread);
        waits.await();
        return hold;
    }

    @Test
    void oneUsersExcessLeavesRoomForAnother() {
        budget.take("a", 70 * MIB);
        budget.take("a", 70 * MIB);
        budget.take("b", 25 * MIB);

        assertThat(budget.await("a", MIB, Duration.ZERO, () -> {})).isNull();
        assertThat(budget.await("b", MIB, Duration.ZERO, () -> {})).isNotNull();
        assertThat(budget.await("b", MIB, Duration.ZERO, () -> {})).isNull();
        assertThat(budget.await("c", MIB, Duration.ZERO, () -> {})).isNotNull();
        assertThat(budget.held()).isEqualTo(167 * MIB);
    }

    @Test
    void responsesAndThenWatchesPassAsMemoryIsReleased() throws Exception {
        ResponseBudget.Hold unread = budget.take("a", 60 * MIB);
        CompletableFuture<ResponseBudget.Hold> first = waitingResponse("a", 55 * MIB);
        CompletableFuture<ResponseBudget.Hold> second = waitingResponse("a", MIB);
        AtomicInteger woken = new AtomicInteger();
        assertThat(budget.hasRoom("a", woken::incrementAndGet)).isFalse();

        unread.release();
        unread.release();
        assertThat(budget.held()).isEqualTo(55 * MIB);
        assertThat(woken).hasValue(0);

        first.get().release();
        second.get().release();
        assertThat(woken).hasValue(1);
        assertThat(budget.held()).isZero();
    }

    @Test
    void unreadSmallResponsesStopTheUsersRequests() {
        for (int i = 0; i < 100; i++) {
            budget.take("a", MIB);
        }
        assertThat(budget.admits("a")).isTrue();
        budget.take("a", 1);
        assertThat(budget.awaitAdmission("a", Duration.ZERO)).isFalse();
        assertThat(budget.admits("b")).isTrue();
    }

    @Test
    void requestsWaitBehindResponsesAndOnlySoMany() throws Exception {
        ResponseBudget.Hold unread = budget.take("a", 60 * MIB);
        for (int i = 0; i < ResponseBudget.MAX_WAITING_RESPONSES; i++) {
            assertThat(budget.admits("a")).isTrue();
            var _ = waitingResponse("a", MIB);
        }
        List<CompletableFuture<Boolean>> requests = new ArrayList<>();
        for (int i = 0; i <= ResponseBudget.MAX_WAITING_REQUESTS; i++) {
            requests.add(
                    CompletableFuture.supplyAsync(() -> budget.awaitAdmission("a", LONG), Thread::startVirtualThread));
        }
        Await.until("one is rejected", () -> requests.stream().anyMatch(CompletableFuture::isDone));

        unread.release();
        CompletableFuture.allOf(requests.toArray(CompletableFuture[]::new)).get(30, TimeUnit.SECONDS);
        assertThat(requests).filteredOn(CompletableFuture::join).hasSize(ResponseBudget.MAX_WAITING_REQUESTS);
    }
}
