package io.myriad.apiserver.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import io.myriad.api.StatusException;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class LeasePoolTest {
    private final List<Long> granted = new ArrayList<>();
    private long nowNanos;
    private final LeasePool pool = new LeasePool(() -> nowNanos, seconds -> {
        granted.add(seconds);
        return granted.size();
    });

    @Test
    void callersShareAGrantAndItsFailure() throws Exception {
        CompletableFuture<Long> granted = new CompletableFuture<>();
        AtomicInteger calls = new AtomicInteger();
        LeasePool slow = new LeasePool(() -> 0, ttl -> calls.incrementAndGet() == 1 ? granted.join() : 7);
        List<FutureTask<Long>> callers = List.of(new FutureTask<>(() -> slow.lease(60)),
                new FutureTask<>(() -> slow.lease(60)));
        for (FutureTask<Long> caller : callers) {
            Thread thread = Thread.startVirtualThread(caller);
            Await.until("the caller waits", () -> thread.getState() == Thread.State.WAITING && calls.get() == 1);
        }
        assertThat(slow.lease(3_600)).as("another TTL is not blocked").isEqualTo(7);

        granted.completeExceptionally(new IllegalStateException("no leader"));

        for (FutureTask<Long> caller : callers) {
            assertThatThrownBy(() -> caller.get(30, TimeUnit.SECONDS)).hasRootCauseMessage("no leader");
        }
        assertThat(slow.lease(60)).isEqualTo(7);
    }

    @Test
    void aRequestThatTimesOutStopsWaitingForTheGrantOfAnother() throws Exception {
        CompletableFuture<Long> granted = new CompletableFuture<>();
        LeasePool slow = new LeasePool(() -> 0, ttl -> granted.join());
        FutureTask<Long> first = new FutureTask<>(() -> slow.lease(60));
        Thread granting = Thread.startVirtualThread(first);
        Await.until("the grant is in flight", () -> granting.getState() == Thread.State.WAITING);
        FutureTask<Long> second = new FutureTask<>(() -> slow.lease(60));

        Thread.startVirtualThread(second).interrupt();

        assertThatThrownBy(() -> second.get(30, TimeUnit.SECONDS)).hasCauseInstanceOf(StatusException.class);
        granted.complete(7L);
        assertThat(first.get(30, TimeUnit.SECONDS)).isEqualTo(7);
    }

    @Test
    void aLeaseServesTheObjectsOfAMinute() {
        assertThat(pool.lease(3_600)).isEqualTo(1);
        nowNanos += TimeUnit.SECONDS.toNanos(60);
        assertThat(pool.lease(3_600)).isEqualTo(1);
        nowNanos += 1;
        assertThat(pool.lease(3_600)).as("the first would end too early").isEqualTo(2);
        assertThat(granted).containsExactly(3_660L, 3_660L);
    }

    @Test
    void shortTimesAreStretchedByTheirTwentieth() {
        assertThat(pool.lease(100)).isEqualTo(1);
        assertThat(pool.lease(15)).isEqualTo(2);
        assertThat(granted).containsExactly(105L, 15L);
        assertThat(pool.lease(100)).as("each time has its own").isEqualTo(1);
    }

    @Test
    void aLeaseHasAtMostAThousandObjects() {
        for (int i = 0; i < LeasePool.MAX_OBJECTS_PER_LEASE; i++) {
            assertThat(pool.lease(3_600)).isEqualTo(1);
        }
        assertThat(pool.lease(3_600)).isEqualTo(2);
    }

    @Test
    void aLostLeaseIsForgotten() {
        assertThat(pool.lease(3_600)).isEqualTo(1);
        pool.forget(3_600);
        assertThat(pool.lease(3_600)).isEqualTo(2);
    }
}
