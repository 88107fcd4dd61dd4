package io.myriad.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.raft.JRaftLog;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** Restarts the leader under load. {@code -Dmyriad.restarts=100} runs longer, and the output has the pauses. */
final class PlannedStopTest {

    private static final int RESTARTS = Integer.getInteger("myriad.restarts", 3);
    private static final int CLIENTS = 16;

    @TempDir
    Path directory = Path.of("");

    private final List<String> peers = new ArrayList<>();
    private final List<TestStore> stores = new ArrayList<>();
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong longestNanos = new AtomicLong();
    private final Queue<Status> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean loading;

    private TestStore start(int member) {
        return TestStore.start(directory.resolve("m" + member), "--name=m" + member,
                "--listen-peer-urls=" + peers.get(member), "--initial-advertise-peer-urls=" + peers.get(member),
                "--initial-cluster=m0=" + peers.get(0) + ",m1=" + peers.get(1) + ",m2=" + peers.get(2));
    }

    @Test
    void noWriteOrLinearizableReadFails() throws Exception {
        for (int i = 0; i < 3; i++) {
            peers.add("http://127.0.0.1:" + FreePorts.one());
        }
        try {
            for (int i = 0; i < peers.size(); i++) {
                stores.add(start(i));
            }
            List<Long> pauses = new ArrayList<>();
            for (int i = 0; i < RESTARTS; i++) {
                Await.until("all members are ready", () -> stores.stream().allMatch(TestStore::isReady));
                pauses.add(restartLeader());
            }
            System.out.println("Longest request of each restart, in ms: " + pauses);
            assertThat(failures).isEmpty();
            assertThat(stores.getFirst().kv().range(Requests.get("key")).getKvs(0).getVersion())
                    .isEqualTo(requests.get());
        } finally {
            stores.forEach(TestStore::close);
        }
    }

    private long restartLeader() {
        TestStore leader = stores.stream().filter(store -> store.member().log().leadership().local()).findFirst()
                .orElseThrow();
        List<TestStore> followers = stores.stream().filter(store -> !store.equals(leader)).toList();
        int member = stores.indexOf(leader);
        loading = true;
        try (ExecutorService clients = Executors.newCachedThreadPool()) {
            try {
                for (int i = 0; i < CLIENTS; i++) {
                    TestStore follower = followers.get(i % followers.size());
                    clients.execute(() -> load(follower));
                }
                awaitRequests();
                longestNanos.set(0);
                JRaftLog log = leader.member().log();
                long term = log.term();
                leader.close();
                assertThat(log.term()).as("the last term that the stopped member saw").isGreaterThan(term);
                stores.set(member, start(member));
                Await.until("the member is ready", stores.get(member)::isReady);
                awaitRequests();
            } finally {
                loading = false;
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(longestNanos.get());
    }

    private void awaitRequests() {
        long target = requests.get() + 2 * CLIENTS;
        Await.until("more requests are answered", () -> requests.get() >= target);
    }

    private void load(TestStore store) {
        while (loading) {
            send(() -> store.kv().put(Requests.put("key", "value")));
            send(() -> store.kv().range(Requests.get("key")));
            requests.incrementAndGet();
        }
    }

    private void send(Runnable request) {
        long start = System.nanoTime();
        try {
            request.run();
        } catch (StatusRuntimeException e) {
            failures.add(e.getStatus());
        }
        longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    }
}
