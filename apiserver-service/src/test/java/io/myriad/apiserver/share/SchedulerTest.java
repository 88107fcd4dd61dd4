package io.myriad.apiserver.share;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.apiserver.share.Scheduler.Length;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
final class SchedulerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Scheduler scheduler = new Scheduler(1, () -> false);
    private final Share share = new Share("flow", new Share.Terms("level", 10, Double.POSITIVE_INFINITY),
            System::nanoTime);
    private final AtomicLong charged = new AtomicLong();

    @BeforeEach
    void start() {
        scheduler.start();
    }

    @AfterEach
    void stop() {
        scheduler.close();
    }

    private RequestContext request() {
        return new RequestContext("user", share, Urgency.BULK, new RequestContext.Account() {
            @Override
            public void worked(long cpuNanos) {
                charged.addAndGet(cpuNanos);
            }
        });
    }

    @Test
    void aTurnHasTheRequestsContextAndIsChargedItsCpuTime() {
        RequestContext request = request();
        long cost = Duration.ofMillis(20).toNanos();
        scheduler.runInTurn(request, Length.LONG, Scheduler.NEW, PATIENCE, () -> {
            assertThat(RequestContext.current()).isSameAs(request);
            long end = CpuClock.nanos() + cost;
            while (CpuClock.nanos() < end) {
                Thread.onSpinWait();
            }
        });
        assertThat(charged.get()).isGreaterThanOrEqualTo(cost);
    }

    @Test
    void aFailureReachesTheCaller() {
        assertThatThrownBy(() -> scheduler.runInTurn(request(), Length.LONG, Scheduler.NEW, PATIENCE, () -> {
            throw new IllegalStateException("a defect");
        })).hasMessage("a defect");
        Await.until("the turn has ended", () -> scheduler.running() == 0);
    }

    @Test
    void theTimeoutOfARequestReachesItsHandler() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        AtomicBoolean handlerInterrupted = new AtomicBoolean();
        CompletableFuture<Boolean> callerInterrupted = new CompletableFuture<>();
        Thread caller = Thread.startVirtualThread(() -> {
            scheduler.runInTurn(request(), Length.LONG, Scheduler.NEW, PATIENCE, () -> {
                begun.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    handlerInterrupted.set(true);
                }
            });
            callerInterrupted.complete(Thread.interrupted());
        });
        begun.await();
        caller.interrupt();
        assertThat(callerInterrupted.get()).isTrue();
        assertThat(handlerInterrupted).isTrue();
    }

    @Test
    void aWatchKeepsItsTurnUntilItHasSentItsInitialEvents() {
        RequestContext watch = request();
        scheduler.runInTurn(watch, Length.LONG, Scheduler.NEW, PATIENCE, watch::keepTurn);
        assertThat(scheduler.running()).isOne();
        watch.endTurn();
        assertThat(scheduler.running()).isZero();
    }

    @Test
    void aRequestWithoutATurnInTimeDoesNotRun() {
        Share limited = new Share("limited", new Share.Terms("level", 10, 0.001), System::nanoTime);
        limited.charge(Duration.ofSeconds(1).toNanos(), 0);
        AtomicBoolean ran = new AtomicBoolean();
        scheduler.runInTurn(new RequestContext("user", limited, Urgency.BULK, new RequestContext.Account() {}),
                Length.SHORT, Scheduler.NEW, Duration.ofMillis(1), () -> ran.set(true));
        assertThat(ran).isFalse();
    }
}
