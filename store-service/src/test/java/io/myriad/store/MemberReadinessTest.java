package io.myriad.store;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.raft.JRaftLog;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** Members are replaced one after the other, each when the one before says that it is ready. */
final class MemberReadinessTest {

    private static final int MEMBERS = 3;

    @TempDir
    Path directory = Path.of("");

    private final List<String> peers = new ArrayList<>();
    private final List<TestStore> stores = new ArrayList<>();

    @BeforeEach
    void startAll() throws Exception {
        for (int i = 0; i < MEMBERS; i++) {
            peers.add("http://127.0.0.1:" + FreePorts.one());
        }
        List<Callable<TestStore>> starts = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            int member = i;
            starts.add(() -> start(member, "first"));
        }
        try (ExecutorService starters = TestStore.starters()) {
            for (var started : starters.invokeAll(starts)) {
                stores.add(started.get());
            }
        }
        stores.forEach(MemberReadinessTest::awaitReady);
    }

    @AfterEach
    void closeAll() {
        stores.forEach(TestStore::close);
    }

    /** @param volume where it has its data */
    private TestStore start(int member, String volume) throws IOException {
        return TestStore.start(directory.resolve("m" + member).resolve(volume), "--name=m" + member,
                "--listen-peer-urls=" + peers.get(member), "--initial-advertise-peer-urls=" + peers.get(member),
                "--initial-cluster=m0=" + peers.get(0) + ",m1=" + peers.get(1) + ",m2=" + peers.get(2),
                "--rejoin-when-empty");
    }

    private void restart(int member, String volume) throws IOException {
        stores.get(member).close();
        stores.set(member, start(member, volume));
    }

    private static void awaitReady(TestStore store) {
        Await.until("the member is ready", store::isReady);
    }

    private static long countHere(TestStore store) {
        return store.kv().range(Requests.get("k").toBuilder().setRangeEnd(Requests.bytes("l")).setSerializable(true)
                .setCountOnly(true).build()).getCount();
    }

    private void restartAfterMissedWrites(int member, int writes) throws IOException {
        stores.get(member).close();
        String large = "x".repeat(1 << 20);
        for (int i = 0; i < writes; i++) {
            stores.get((member + 1) % MEMBERS).kv().put(Requests.put("k" + i, large));
        }
        stores.set(member, start(member, "first"));
    }

    @Test
    @Tag("faults")
    void itHasWhatWasWrittenWithoutIt() throws Exception {
        restartAfterMissedWrites(2, 50);
        awaitReady(stores.get(2));
        assertThat(countHere(stores.get(2))).isEqualTo(50);
    }

    @Test
    void restartedMemberServesClientsOnlyWhenItHasCaughtUp() throws Exception {
        restartAfterMissedWrites(2, 50);
        assertThat(countHere(stores.get(2))).isEqualTo(50);
    }

    @Test
    void aMemberThatLostItsDataReceivesASnapshotAndVotes() throws Exception {
        for (int i = 0; i < 2; i++) {
            stores.getFirst().kv().put(Requests.put("k" + i, "v"));
            for (TestStore store : stores) {
                store.kv().range(Requests.get("k"));
                JRaftLog log = store.member().log();
                long applied = log.appliedIndex();
                Await.until("the log is released", () -> {
                    CompletableFuture<Boolean> released = new CompletableFuture<>();
                    log.requestSnapshot(() -> released.complete(log.snapshotIndex() >= applied));
                    return released.orTimeout(20, TimeUnit.SECONDS).join();
                });
            }
        }
        restart(2, "second");
        assertThat(countHere(stores.get(2))).isEqualTo(2);
        assertThat(stores.get(2).member().isVoter()).isTrue();
        assertThat(stores.get(2).metrics().get("etcd_network_snapshot_receive_success").counter().count()).isOne();
    }

    /** Until nobody is left who was there in the beginning. */
    @Test
    void eachLosesItsDataAndNothingIsLost() throws Exception {
        for (int i = 0; i < MEMBERS; i++) {
            stores.get((i + 1) % MEMBERS).kv().put(Requests.put("k" + i, "v"));
            restart(i, "second");
            awaitReady(stores.get(i));
            assertThat(countHere(stores.get(i))).isEqualTo(i + 1);
        }
    }
}
