package io.myriad.interpreter.limit;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Timeout(60)
class ProgramExecutorTest {
    private final ProgramExecutor programs = new ProgramExecutor(1);

    @AfterEach
    void close() {
        programs.close();
    }

    private static boolean waitInSlot(CountDownLatch latch) {
        try {
            return latch.await(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            return false;
        }
    }

    @Test
    void namespacesTakeTurnsAndCancelledProgramsDoNotRun() {
        CountDownLatch queued = new CountDownLatch(1);
        List<String> order = new CopyOnWriteArrayList<>();
        programs.submit("busy", slot -> waitInSlot(queued));
        programs.submit("busy", slot -> order.add("cancelled")).cancel(false);
        programs.submit("busy", slot -> order.add("busy 1"));
        CompletableFuture<Boolean> last = programs.submit("busy", slot -> order.add("busy 2"));
        programs.submit("other", slot -> order.add("other"));
        queued.countDown();
        last.join();
        assertThat(order).containsExactly("other", "busy 1", "busy 2");
    }

    @Test
    void busySessionsShareOneSlotAndEndWhenCancelled() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(4);
        CountDownLatch ended = new CountDownLatch(4);
        AtomicInteger computing = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        List<CompletableFuture<Object>> sessions = Stream.generate(() -> programs.startSession("busy", slot -> {
            begun.countDown();
            try {
                while (true) {
                    most.accumulateAndGet(computing.incrementAndGet(), Math::max);
                    computing.decrementAndGet();
                    slot.checkpoint();
                }
            } finally {
                ended.countDown();
            }
        })).limit(4).toList();
        begun.await();
        assertThat(programs.submit("busy", slot -> Thread.currentThread().isVirtual()).join()).isFalse();
        sessions.forEach(session -> session.cancel(false));
        ended.await();
        assertThat(most).hasValue(1);
    }

    @Test
    void aBusyShortProgramPausesForSessionsButNotForOtherShortOnes() {
        CompletableFuture<Object> busy = programs.submit("busy", slot -> {
            while (true) {
                slot.checkpoint();
            }
        });
        CompletableFuture<String> queued = programs.submit("other", slot -> "runs");
        for (int i = 0; i < 3; i++) {
            assertThat(programs.startSession("busy", slot -> "runs").join()).isEqualTo("runs");
        }
        assertThat(queued).isNotDone();
        busy.cancel(false);
        assertThat(queued.join()).isEqualTo("runs");
    }

    @Test
    void waitingSessionsHoldNoSlotAndAreInterruptedWhenCancelled() throws InterruptedException {
        CountDownLatch waiting = new CountDownLatch(100);
        CountDownLatch interrupted = new CountDownLatch(100);
        List<CompletableFuture<Boolean>> sessions = Stream.generate(() -> programs.startSession("idle", slot -> {
            try {
                return slot.await(() -> {
                    waiting.countDown();
                    return new CountDownLatch(1).await(1, TimeUnit.DAYS);
                });
            } catch (InterruptedException e) {
                interrupted.countDown();
                return false;
            }
        })).limit(100).toList();
        waiting.await();
        assertThat(programs.submit("idle", slot -> "runs").join()).isEqualTo("runs");
        sessions.forEach(session -> session.cancel(false));
        interrupted.await();
    }

    @Test
    void anErrorFailsOnlyItsProgram() {
        assertThatThrownBy(programs.submit("a", slot -> {
            throw new StackOverflowError("on purpose");
        })::join).hasCauseInstanceOf(StackOverflowError.class);
        assertThat(programs.submit("a", slot -> "runs").join()).isEqualTo("runs");
    }
}
