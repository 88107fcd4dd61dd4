package io.myriad.store;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.myriad.store.api.CompactionRequest;
import io.myriad.store.api.Compare;
import io.myriad.store.api.DefragmentRequest;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.MaintenanceGrpc;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.operation.Operation;
import io.myriad.store.operation.OperationDecoder;
import io.myriad.store.value.FakeRedis;
import io.myriad.store.value.ValueNamespace;
import io.myriad.testing.Await;

import static io.myriad.store.Requests.get;
import static io.myriad.store.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A store whose values are in a Redis-protocol store, and what happens to that. */
@Timeout(120)
final class ValueStoreTest {

    private static final int KEYS = 20;

    @TempDir
    Path directory = Path.of("");

    private TestStore start(String name, FakeRedis redis) {
        return TestStore.start(directory.resolve(name), "--value-store=" + redis.url(), "--value-cache-bytes=1");
    }

    /** Writes values and lets the server have them. */
    private static void write(TestStore store, String text) {
        for (int i = 0; i < KEYS; i++) {
            store.kv().put(put("key" + i, value(text, i)));
        }
        store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
    }

    private static void check(TestStore store, String text) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(store.kv().range(get("key" + i)).getKvs(0).getValue().toStringUtf8()).isEqualTo(value(text, i));
        }
    }

    private static String value(String text, int number) {
        return (text + number + " ").repeat(30);
    }

    /** With default settings they are the same member of the same cluster. */
    @Test
    void twoStoresWithDefaultSettingsShareAServer() throws IOException {
        try (FakeRedis redis = FakeRedis.start()) {
            try (TestStore first = start("first", redis)) {
                write(first, "first");
                try (TestStore second = start("second", redis)) {
                    write(second, "second");
                    check(first, "first");
                    check(second, "second");
                }
            }
            try (TestStore first = start("first", redis)) {
                check(first, "first");
            }
        }
    }

    /** Once the keys began with the numbers of cluster and member, and nothing said whose they are. */
    @Test
    void aDirectoryFromBeforeItHadAPrefixOfItsOwnKeepsItsValues() throws IOException {
        try (FakeRedis redis = FakeRedis.start()) {
            writeAsBefore("first", redis);
            Map<ByteBuffer, byte[]> values = withoutOwners(redis);
            writeAsBefore("second", redis);
            redis.replaceWith(values);
            for (int starts = 0; starts < 2; starts++) {
                try (TestStore first = start("first", redis)) {
                    check(first, "first");
                    write(first, "first");
                    assertThatThrownBy(() -> start("second", redis)).as("it has the same keys")
                            .hasStackTraceContaining("another data directory");
                    check(first, "first");
                }
            }
        }
    }

    /** All members meet such an entry, and a restart of the server is no reason for all of them to end. */
    @ParameterizedTest
    @ValueSource(strings = {"LOADING Redis is loading the dataset in memory",
            "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
            "BUSY Redis is busy running a script."})
    void anEntryWaitsForTheValuesThatItNeeds(String refusal) throws Exception {
        try (FakeRedis redis = FakeRedis.start(); TestStore store = start("data", redis)) {
            write(store, "a");
            redis.refuse(refusal);
            ListenableFuture<TxnResponse> answer = KVGrpc.newFutureStub(store.channel())
                    .withDeadlineAfter(20, TimeUnit.SECONDS).txn(swap("a", "b"));
            Await.until("the store retries", () -> redis.refused() >= 2);
            assertThat(answer.isDone()).isFalse();
            assertThatThrownBy(() -> store.kv().range(get("key2"))).as("readers do not wait")
                    .isInstanceOf(StatusRuntimeException.class).hasMessageContaining("value store is unavailable");
            redis.refuse("");
            assertThat(answer.get().getSucceeded()).isTrue();
            assertThat(store.member().failure()).isNull();
        }
    }

    @Test
    void aStoreEndsThoughAnEntryWaitsForAValue() throws Exception {
        try (FakeRedis redis = FakeRedis.start()) {
            try (TestStore store = start("data", redis)) {
                write(store, "a");
                redis.refuse("LOADING");
                KVGrpc.newFutureStub(store.channel()).txn(swap("a", "b"));
                Await.until("the store retries", () -> redis.refused() >= 2);
            }
            redis.refuse("");
            try (TestStore store = start("data", redis)) {
                assertThat(store.kv().range(get("key1")).getKvs(0).getValue().toStringUtf8()).isEqualTo(value("b", 1));
            }
        }
    }

    /** What the replica had not got was acknowledged, and the log was cut. */
    @Test
    void afterAFailoverValuesThatAreInMemoryAreWrittenAgain() throws IOException {
        try (FakeRedis redis = FakeRedis.start()) {
            try (TestStore store = TestStore.start(directory.resolve("data"), "--value-store=" + redis.url())) {
                write(store, "a");
                Map<ByteBuffer, byte[]> replica = redis.entries();
                write(store, "b");
                int before = redis.entries().size();
                redis.replaceWith(replica);
                store.kv().put(put("after", value("after", 1)));
                Await.until("a checkpoint has written the values again", () -> {
                    try {
                        store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
                    } catch (StatusRuntimeException e) {
                        // The first checkpoints find the closed connection and the loss.
                        assertThat(e).hasMessageContaining("the value store");
                    }
                    return redis.entries().size() > before;
                });
            }
            try (TestStore store = start("data", redis)) {
                check(store, "b");
            }
        }
    }

    /** It is not taken for one that was compacted. */
    @Test
    void aValueThatIsNowhereAnyMoreIsNamed() throws IOException {
        try (FakeRedis redis = FakeRedis.start(); TestStore store = start("data", redis)) {
            Map<ByteBuffer, byte[]> replica = redis.entries();
            write(store, "a");
            redis.replaceWith(replica);
            Operation.Range range = OperationDecoder.range(get("key1").toByteArray());
            assertThatThrownBy(() -> {
                // The first may only find that the connection has ended.
                while (true) {
                    store.member().machine().range(range, 1);
                }
            }).hasMessageContaining("value of revision 3 is missing in the value store");
            assertThat(store.kv().deleteRange(Requests.delete("key1")).getDeleted()).isEqualTo(1);
        }
    }

    /** A managed service or a pod that starts again has another address under its name. */
    @Test
    void aServerIsFoundAtItsNewAddress() throws Exception {
        Path hosts = directory.resolve("hosts");
        Files.writeString(hosts, "127.0.0.1 localhost values.test\n");
        try (FakeRedis before = FakeRedis.start();
                FakeRedis after = FakeRedis.start(InetAddress.ofLiteral("::1"), before.port())) {
            StoreProcess process = StoreProcess.start(directory.resolve("log"),
                    List.of("--data-dir", directory.resolve("data").toString(), "--listen-client-urls",
                            "http://127.0.0.1:0", "--value-cache-bytes=1",
                            "--value-store=redis://values.test:" + before.port()),
                    List.of("env", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=" + hosts));
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", process.awaitPort()).usePlaintext()
                    .build();
            try {
                KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
                kv.put(put("key", value("a", 1)));
                MaintenanceGrpc.newBlockingStub(channel).defragment(DefragmentRequest.getDefaultInstance());
                after.replaceWith(before.entries());
                Files.writeString(hosts, "127.0.0.1 localhost\n::1 values.test\n");
                before.close();
                Await.until("the value is read", () -> kv.range(get("key")).getKvsCount() == 1);
                assertThat(kv.range(get("key")).getKvs(0).getValue().toStringUtf8()).isEqualTo(value("a", 1));
            } finally {
                channel.shutdownNow();
                process.close();
            }
        }
    }

    /** Else compaction could not make room: it takes values away behind a checkpoint, which has the new ones. */
    @Test
    void aFullServerIsNoDeadEnd() throws IOException {
        try (FakeRedis redis = FakeRedis.start(); TestStore store = start("data", redis)) {
            write(store, "a");
            int before = redis.entries().size();
            redis.refuseValues("OOM command not allowed when used memory > 'maxmemory'.");
            assertThatThrownBy(() -> write(store, "b")).hasMessageContaining("is full");
            store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
            check(store, "b");
            assertThat(redis.entries()).hasSize(before);
            long revision = store.member().view().revision();
            store.kv().compact(CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
            store.maintenance().defragment(DefragmentRequest.getDefaultInstance());
            assertThat(redis.entries().size()).as("values that nothing needs are gone").isLessThan(before / 2);
            redis.refuseValues("");
            write(store, "c");
            check(store, "c");
            assertThat(redis.entries().size()).isGreaterThanOrEqualTo(KEYS);
        }
    }

    /** Writes a key's value if it has another one. */
    private static TxnRequest swap(String from, String to) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(Requests.bytes("key1")).setTarget(Compare.CompareTarget.VALUE)
                        .setResult(Compare.CompareResult.EQUAL).setValue(Requests.bytes(value(from, 1))))
                .addSuccess(Requests.op(put("key1", value(to, 1)))).build();
    }

    private void writeAsBefore(String name, FakeRedis redis) throws IOException {
        Path raft = directory.resolve(name).resolve("raft");
        ValueNamespace before;
        try (TestStore store = TestStore.start(directory.resolve(name))) {
            before = ValueNamespace.ofMember(store.member().bootstrap().clusterId(),
                    store.member().bootstrap().self().id());
        }
        before.write(raft);
        try (TestStore store = start(name, redis)) {
            write(store, name);
        }
        Files.delete(raft.resolve("values.properties"));
        redis.replaceWith(withoutOwners(redis));
    }

    private static Map<ByteBuffer, byte[]> withoutOwners(FakeRedis redis) {
        Map<ByteBuffer, byte[]> entries = new HashMap<>(redis.entries());
        entries.keySet().removeIf(
                key -> new String(key.array(), StandardCharsets.ISO_8859_1).startsWith("myriad:owner:"));
        return entries;
    }
}
