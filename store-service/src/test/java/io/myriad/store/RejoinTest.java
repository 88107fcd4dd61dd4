package io.myriad.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.IntStream;

import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

import io.myriad.starter.EmbeddedService;
import io.myriad.store.api.DefragmentRequest;
import io.myriad.store.api.restore.RecoverRequest;
import io.myriad.store.api.restore.RestoreGrpc;
import io.myriad.store.api.upgrade.UpgradeGrpc;
import io.myriad.store.api.upgrade.UpgradeRequest;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Three members with {@code --rejoin-when-empty} lose files, and start in unlucky orders. */
@Timeout(300)
final class RejoinTest {

    @TempDir
    Path directory;

    private final List<String> peers = IntStream.range(0, 3).mapToObj(_ -> "http://127.0.0.1:" + FreePorts.one())
            .toList();
    private final ExecutorService starters = TestStore.starters();
    private final List<EmbeddedService> all = new ArrayList<>();
    private final Starting[] members = new Starting[3];

    private record Starting(StoreService service, CompletableFuture<TestStore> store) {}

    @BeforeEach
    void begin() {
        start(0, 1, 2);
        ready(0).kv().put(put("precious", "1"));
        IntStream.range(0, 3).forEach(this::ready);
    }

    @AfterEach
    void stopAll() {
        starters.shutdownNow();
        starters.close();
        all.forEach(EmbeddedService::close);
    }

    private Path data(int member) {
        return directory.resolve("m" + member);
    }

    private void start(int... numbers) {
        for (int member : numbers) {
            EmbeddedService service = EmbeddedService.prepare(new StoreFlags(), StoreConfiguration.class,
                    "--data-dir=" + data(member), "--listen-client-urls=http://127.0.0.1:0", "--name=m" + member,
                    "--listen-peer-urls=" + peers.get(member), "--initial-advertise-peer-urls=" + peers.get(member),
                    "--initial-cluster=m0=" + peers.get(0) + ",m1=" + peers.get(1) + ",m2=" + peers.get(2),
                    "--rejoin-when-empty");
            all.add(service);
            members[member] = new Starting(service.context().getBean(StoreService.class),
                    CompletableFuture.supplyAsync(() -> new TestStore(service.start()), starters));
        }
    }

    private TestStore store(int member) {
        return members[member].store().join();
    }

    private TestStore ready(int member) {
        Await.until("member " + member + " is ready", store(member)::isReady);
        return store(member);
    }

    private void stop(int... numbers) {
        IntStream.of(numbers).forEach(member -> store(member).close());
    }

    private void awaitWaiting(int member, String reason) {
        Await.until("member " + member + " waits because of: " + reason,
                () -> String.valueOf(members[member].service().waiting()).contains(reason));
    }

    private long id(int member) {
        return store(member).member().bootstrap().self().id();
    }

    private void assertAllHave(String key) {
        for (int member = 0; member < 3; member++) {
            assertThat(ready(member).kv().range(get(key)).getCount()).as("member %s", member).isEqualTo(1);
        }
    }

    @Test
    void anEmptiedMemberDoesNotElectOneThatLacksAWrite() throws IOException {
        long lost = id(0);
        stop(2);
        Await.until("the others have a leader", () -> store(0).isReady() && store(1).isReady());
        store(0).kv().put(put("without member 2", "1"));
        stop(0, 1);
        FileSystemUtils.deleteRecursively(data(0));

        start(0);
        awaitWaiting(0, "no answer from m1, m2");
        start(2);
        awaitWaiting(0, "a quorum of the other members");
        start(1);

        assertAllHave("without member 2");
        assertThat(id(0)).isNotEqualTo(lost);
    }

    @Test
    void aMemberWithoutItsLogRejoinsAndKeepsItsOtherFiles() throws IOException {
        rejoinAfter(FileDamage.LOG_FILES_DELETED);
        assertThat(DamagedFiles.in(data(1))).singleElement()
                .satisfies(aside -> assertThat(aside.resolve("raft/state.pages")).isNotEmptyFile());
        assertThat(members[1].service().damagedFiles()).hasSize(1);
    }

    @Test
    @Tag("faults")
    void aMemberRejoinsAfterEachKindOfDamage() throws IOException {
        for (FileDamage damage : FileDamage.values()) {
            rejoinAfter(damage);
        }
        assertThat(DamagedFiles.in(data(1))).hasSameSizeAs(FileDamage.values());
    }

    private void rejoinAfter(FileDamage damage) throws IOException {
        long lost = id(1);
        store(1).kv().put(put("checkpoint", "1"));
        store(1).maintenance().defragment(DefragmentRequest.getDefaultInstance());
        store(1).kv().put(put(damage.name(), "1"));
        stop(1);
        damage.apply(data(1));
        start(1);
        assertAllHave(damage.name());
        assertThat(id(1)).as("after %s", damage).isNotEqualTo(lost);
    }

    @Test
    @Tag("faults")
    void twoEmptiedMembersWaitUntilTheSurvivorIsRecovered() throws IOException {
        assertThatThrownBy(() -> recover(2)).hasMessageContaining("the cluster has a quorum");
        long revision = store(2).kv().range(get("precious")).getHeader().getRevision();
        stop(0, 1, 2);
        FileSystemUtils.deleteRecursively(data(0));
        FileSystemUtils.deleteRecursively(data(1));

        start(0, 1);
        awaitWaiting(0, "(no answer from m2)");
        awaitWaiting(1, "(no answer from m2)");
        start(2);
        awaitWaiting(0, "myriad recover");
        Await.until("the survivor accepts the recovery", () -> {
            try {
                recover(2);
                return true;
            } catch (StatusRuntimeException _) {
                return false;
            }
        });
        stop(2);
        start(2);

        assertAllHave("precious");
        assertThat(store(0).kv().put(put("next", "1")).getHeader().getRevision()).isGreaterThan(revision + 1_000_000);
    }

    private void recover(int member) {
        var _ = RestoreGrpc.newBlockingStub(store(member).channel()).recover(RecoverRequest.getDefaultInstance());
    }

    @Test
    void anotherHistoryGetsAnotherClusterId() throws IOException {
        long before = store(0).member().bootstrap().clusterId();
        stop(0, 1, 2);
        FileSystemUtils.deleteRecursively(directory);

        start(0, 1, 2);

        assertThat(ready(0).kv().range(get("precious")).getCount()).isZero();
        assertThat(ready(1).member().bootstrap().clusterId()).isNotEqualTo(before)
                .isEqualTo(ready(2).member().bootstrap().clusterId());
    }

    @Test
    void anUpgradeIsFinalizedOnlyWithAllMembers() throws IOException {
        stop(0, 1, 2);
        for (int member = 0; member < 2; member++) {
            Path identity = data(member).resolve("member.properties");
            Files.writeString(identity, Files.readString(identity).replace("format=5", "format=3"));
        }
        FileSystemUtils.deleteRecursively(data(2));
        start(0, 1);
        ready(1);
        var upgrade = UpgradeGrpc.newBlockingStub(ready(0).channel());
        assertThatThrownBy(() -> upgrade.finalize(UpgradeRequest.getDefaultInstance()))
                .hasMessageContaining("member m2 does not respond");

        start(2);
        assertThat(ready(2).member().bootstrap().format().current()).as("a replacement's format").isEqualTo(3);
        assertThat(upgrade.finalize(UpgradeRequest.getDefaultInstance()).getFormat()).isEqualTo(5);

        for (int member = 0; member < 3; member++) {
            assertThat(data(member).resolve("member.properties")).content().contains("format=5");
        }
    }
}
