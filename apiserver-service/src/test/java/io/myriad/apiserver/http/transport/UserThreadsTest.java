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
                threads.executorFor(KUBECTL, "/api/v1/pods").execute(() -> {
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
            threads.executorFor(component, "/api/v1/pods").execute(() -> {});
        }
        backlog.decrementAndGet();
        threads.executorFor(KUBECTL, "/api/v1/pods").execute(() -> {});

        assertThat(queued).hasSize(4);
    }

    @Test
    void leaderElectionSkipsTheBacklogWhileUsersOccupyTheirThreads() throws InterruptedException {
        CompletableFuture<Boolean> finish = new CompletableFuture<>();
        CountDownLatch renewed = new CountDownLatch(1);
        try {
            for (int i = 0; i < UserThreads.MAX_THREADS; i++) {
                threads.executorFor(KUBECTL, "/api/v1/pods").execute(finish::join);
            }
            threads.executorFor("kube-scheduler/v1.37.2",
                    "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler")
                    .execute(renewed::countDown);

            assertThat(renewed.await(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            finish.complete(true);
        }
    }
}
