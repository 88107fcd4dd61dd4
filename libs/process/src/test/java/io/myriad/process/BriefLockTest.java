package io.myriad.process;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

@Timeout(60)
class BriefLockTest {
    private static final int THREADS = 100;

    private final BriefLock lock = new BriefLock();
    private int passedWithInterrupt;

    @Test
    void interruptedWaitersWakeThemselvesAndPassOnlyAfterTheRelease() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(THREADS);
        List<Thread> waiters;
        try (var _ = lock.hold()) {
            waiters = Stream.generate(() -> Thread.startVirtualThread(() -> pass(started))).limit(THREADS).toList();
            started.await();
            assertThat(waiters).extracting(Thread::getState).doesNotContain(Thread.State.WAITING);
            assertThat(passedWithInterrupt).isZero();
        }
        for (Thread waiter : waiters) {
            waiter.join();
        }
        assertThat(passedWithInterrupt).isEqualTo(THREADS);
    }

    private void pass(CountDownLatch started) {
        Thread.currentThread().interrupt();
        started.countDown();
        try (var _ = lock.hold()) {
            passedWithInterrupt += Thread.interrupted() ? 1 : 0;
        }
    }
}
