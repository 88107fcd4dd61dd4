package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.apiserver.storage.testing.StoreInProcess;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Two members in front of one store; the one that gets the first write falls silent, or dies, before it answers. */
@Timeout(120)
class ConditionalWritesTest {
    private static final String POLICY = "test_writes";
    private static final byte[] VALUE = {1};
    private static StoreInProcess backend;
    private static ManagedChannel channel;
    /** Another client, which bypasses the members. */
    private static EtcdStore direct;

    private final AtomicLong nanos = new AtomicLong();
    private final MemberBalancer.Provider balancing = new MemberBalancer.Provider(POLICY, nanos::get);
    private final List<Member> members = new ArrayList<>();
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletableFuture<Held> lost = new CompletableFuture<>();
    private final AtomicInteger probes = new AtomicInteger();
    private volatile boolean answersReads;
    private String key;
    private EtcdStore store;

    private record Held(Member member, TxnRequest request, StreamObserver<TxnResponse> answer) {}

    private final class Member extends KVGrpc.KVImplBase {
        private final Server server;

        Member() throws IOException {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(this).addService(new WatchGrpc.WatchImplBase() {
                        @Override
                        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> events) {
                            return WatchGrpc.newStub(channel).watch(events);
                        }
                    }).build().start();
        }

        private boolean isLost() { return lost.isDone() && lost.join().member == this; }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> answer) {
            if (request.getCompare(0).getKey().toStringUtf8().equals(key)) {
                lost.complete(new Held(this, request, answer));
            }
            if (!isLost()) {
                KVGrpc.newStub(channel).txn(request, answer);
            }
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
            if (!isLost() || answersReads) {
                answer.onNext(KVGrpc.newBlockingStub(channel).range(request));
                answer.onCompleted();
                probes.addAndGet(isLost() ? 1 : 0);
            }
        }
    }

    @BeforeAll
    static void startBackend(@TempDir Path directory) throws IOException {
        backend = new StoreInProcess(directory);
        channel = NettyChannelBuilder.forTarget(backend.endpoint().getAuthority()).usePlaintext().build();
        direct = new EtcdStore(EtcdConnection.plain(backend.endpoint()));
    }

    @AfterAll
    static void stopBackend() {
        direct.close();
        channel.shutdownNow();
        backend.close();
    }

    @BeforeEach
    void start(TestInfo test) throws IOException {
        key = "/" + test.getDisplayName();
        LoadBalancerRegistry.getDefaultRegistry().register(balancing);
        members.addAll(List.of(new Member(), new Member()));
        store = connect(30_000);
        assertThat(store.create(key + "/learns-the-fence", VALUE, 0)).isPositive();
    }

    private EtcdStore connect(long timeoutMillis) throws IOException {
        List<URI> endpoints = members.stream()
                .map(member -> URI.create("http://127.0.0.1:" + member.server.getPort())).toList();
        return new EtcdStore(new EtcdConnection(endpoints, null, null, null, timeoutMillis),
                InetAddress::getAllByName, POLICY);
    }

    @AfterEach
    void stop() throws InterruptedException {
        store.close();
        callers.close();
        for (Member member : members) {
            member.server.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        }
        LoadBalancerRegistry.getDefaultRegistry().deregister(balancing);
    }

    /** Lets time pass until the write has ended, while the other member goes on answering. */
    private long afterSilence(Future<Long> write) throws Exception {
        lost.join();
        nanos.addAndGet(MemberBalancer.LOSS_NANOS + 1);
        Await.until("the other member is connected", () -> store.get("/x") == null);
        return write.get();
    }

    private long afterDeath(Future<Long> write) throws Exception {
        lost.join().member.server.shutdownNow();
        return write.get();
    }

    /** Applies the write that the lost member holds, and returns its revision or 0. */
    private long applyHeld() {
        TxnResponse response = KVGrpc.newBlockingStub(channel).txn(lost.join().request);
        return response.getSucceeded() ? response.getHeader().getRevision() : 0;
    }

    private Future<Long> replace() {
        long first = direct.create(key, new byte[1], 0);
        return callers.submit(() -> store.replace(key, first, VALUE, 0));
    }

    private Future<Long> remove() {
        long first = direct.create(key, new byte[1], 0);
        return callers.submit(() -> store.remove(key, first));
    }

    private Future<Long> create() {
        return callers.submit(() -> store.create(key, VALUE, 0));
    }

    @Test
    void whatASilentMemberHasNotCarriedOutIsWrittenByTheOther() throws Exception {
        assertThat(afterSilence(replace())).isEqualTo(direct.get(key).revision());
        assertThat(applyHeld()).isZero();
    }

    @Test
    void aStoredUpdateSucceedsAlthoughItWasOverwritten() throws Exception {
        Future<Long> write = replace();
        long revision = applyHeld();
        direct.replace(key, revision, new byte[2], 0);
        assertThat(afterSilence(write)).isEqualTo(revision);
    }

    @Test
    void anUpdateThatOnlyItsMemberCanConfirmWaitsForIt() throws Exception {
        long first = direct.create(key, new byte[1], 0);
        AtomicLong reported = new AtomicLong();
        CompletableFuture<TxnResponse> stored = new CompletableFuture<>();
        Future<Long> write = callers.submit(() -> {
            ReadBack.requiringAuthorship(() -> {
                lost.join().answer.onNext(stored.join());
                lost.join().answer.onCompleted();
                return false;
            }, () -> {
                reported.set(store.replace(key, first, VALUE, 0));
                return null;
            });
            return reported.get();
        });
        stored.complete(KVGrpc.newBlockingStub(channel).txn(lost.join().request));
        assertThat(afterSilence(write)).isEqualTo(stored.join().getHeader().getRevision());
    }

    @Test
    void anUpdateThatLostToAnotherIsAConflict() throws Exception {
        Future<Long> write = replace();
        direct.replace(key, direct.get(key).revision(), new byte[2], 0);
        assertThat(afterDeath(write)).isZero();
    }

    @Test
    void aDeletionIsSentAgainWhenItsMemberDies() throws Exception {
        assertThat(afterDeath(remove())).isPositive();
        assertThat(direct.get(key)).isNull();
    }

    @Test
    void aStoredDeletionSucceeds() throws Exception {
        Future<Long> write = remove();
        long revision = applyHeld();
        assertThat(afterDeath(write)).isPositive().isEqualTo(revision);
    }

    @Test
    void aDelayedCreationDoesNotBringBackADeletedObject() throws Exception {
        assertThat(direct.remove(key, afterSilence(create()))).isPositive();
        assertThat(applyHeld()).isZero();
    }

    @Test
    void aCreationThatWasStoredAndDeletedIsNotRepeated() throws Exception {
        Future<Long> write = create();
        long revision = applyHeld();
        direct.remove(key, revision);
        assertThat(afterDeath(write)).isPositive().isEqualTo(revision);
        assertThat(direct.get(key)).isNull();
    }

    @Test
    void aSlowMemberThatAnswersReadsKeepsItsWrite() throws Exception {
        answersReads = true;
        Future<Long> write = replace();
        Held held = lost.join();
        while (nanos.get() <= MemberBalancer.LOSS_NANOS + MemberBalancer.SILENCE_NANOS) {
            int before = probes.get();
            nanos.addAndGet(MemberBalancer.SILENCE_NANOS);
            // A late response to the last probe makes this one unnecessary, so reads of the test count too.
            Await.until("the member answers a read", () -> store.get("/x") == null && probes.get() > before);
        }
        assertThat(write).isNotDone();
        KVGrpc.newStub(channel).txn(held.request, held.answer);
        assertThat(write.get()).isPositive();
    }

    @Test
    void waitsNoLongerThanItMay() throws IOException {
        try (EtcdStore hurried = connect(500)) {
            Await.until("a member is connected", () -> hurried.get("/x") == null);
            assertThatThrownBy(() -> hurried.replace(key, 1, VALUE, 0)).isInstanceOfSatisfying(
                    StatusException.class,
                    timeout -> assertThat(timeout.status())
                            .isEqualTo(new Status(500, StatusReason.UNKNOWN, "context deadline exceeded", null)));
        }
        assertThat(lost).isCompleted();
    }
}
