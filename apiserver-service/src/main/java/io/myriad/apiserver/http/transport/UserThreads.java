package io.myriad.apiserver.http.transport;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets leader election and a few requests of users skip the backlog of a saturated server. Virtual threads have no priorities, so a request
 * on one would wait behind the writes of a rollout at its start, and again after each call to the store. The operating
 * system runs a platform thread at once. Such requests still pass authentication and flow control. Thread-safe.
 */
final class UserThreads implements AutoCloseable {
    /** The number of virtual threads that wait for a carrier, from which the server counts as saturated. */
    static final int MIN_BACKLOG = 8;
    /** Further requests run on virtual threads, so that users cannot displace the control plane's components. */
    static final int MAX_THREADS = 4;
    private static final int MAX_ELECTION_THREADS = 8;
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";
    private static final String NODE_LEASES = LEASES + "kube-node-lease/";
    private static final long IDLE_SECONDS = 30;

    private final Executor virtualThreads;
    private final LongSupplier backlog;
    private final ExecutorService platformThreads;
    private final ExecutorService electionThreads;

    /** @param backlog the number of virtual threads that wait for a carrier */
    UserThreads(Executor virtualThreads, LongSupplier backlog) {
        this.virtualThreads = virtualThreads;
        this.backlog = backlog;
        this.platformThreads = pool("apiserver-user-", MAX_THREADS, virtualThreads);
        this.electionThreads = pool("apiserver-election-", MAX_ELECTION_THREADS, virtualThreads);
    }

    private static ExecutorService pool(String name, int maxThreads, Executor overflow) {
        return new ThreadPoolExecutor(0, maxThreads, IDLE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), Thread.ofPlatform().daemon().name(name, 0).factory(),
                (task, full) -> overflow.execute(task));
    }

    /** Returns the executor for a request. Its User-Agent is only a hint: a wrong one affects nothing but its wait. */
    Executor executorFor(String userAgent, String path) {
        // Whatever the backlog: one may build up while the request waits for the store.
        if (path.startsWith(LEASES) && !path.startsWith(NODE_LEASES)) {
            return electionThreads;
        }
        boolean component = userAgent.startsWith("kube-") || userAgent.startsWith("kubelet/");
        return component || backlog.getAsLong() < MIN_BACKLOG ? virtualThreads : platformThreads;
    }

    @Override
    public void close() {
        platformThreads.shutdownNow();
        electionThreads.shutdownNow();
    }
}
