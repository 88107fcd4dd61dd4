package io.myriad.apiserver.http.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class UserThreadsTest {
    private static final String KUBECTL = "kubectl/v1.37.2 (linux/amd64)";

    /** The tasks that wait behind the backlog, which never shrinks. */
    private final List<Runnable> queued = new ArrayList<>();
    private final AtomicLong backlog = new AtomicLong(UserThreads.MIN_BACKLOG);
    @AutoClose
    private final UserThreads threads = new UserThreads(queued::add, backlog::get);

    @Test
    void aFewRequestsOfUsersSkipTheBacklog() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(UserThreads.MAX_THREADS);
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        try {
            for (int i = 0; i < UserThreads.MAX_THREADS + 2; i++) {
                threads.executorFor(KUBECTL).execute(() -> {
                    started.countDown();
                    finish.join();
                });
            }

            assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(queued).hasSize(2);
        } finally {
            finish.complete(true);
        }
    }

    @Test
    void componentsAndAServerWithoutBacklogUseVirtualThreads() {
        for (String component : List.of("kubelet/v1.37.2", "kube-scheduler/myriad",
                "kube-controller-manager/v1.37.2")) {
            threads.executorFor(component).execute(() -> {});
        }
        backlog.decrementAndGet();
        threads.executorFor(KUBECTL).execute(() -> {});

        assertThat(queued).hasSize(4);
    }
}
