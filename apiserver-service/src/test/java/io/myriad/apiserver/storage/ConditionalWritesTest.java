package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.LoadBalancerRegistry;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.api.Status;
import io.myriad.api.StatusException;
import io.myriad.api.StatusReason;
import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.testing.Await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Two members of a store with one key; the one that gets the first write falls silent, or dies, before it answers. */
@Timeout(120)
class ConditionalWritesTest {
    private static final String POLICY = "test_writes";
    private static final long FIRST = 5;

    private final AtomicLong nanos = new AtomicLong();
    private final MemberBalancer.Provider balancing = new MemberBalancer.Provider(POLICY, nanos::get);
    private final List<Member> members = new ArrayList<>();
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
    private final CompletableFuture<Member> lost = new CompletableFuture<>();
    /** Guarded by this. */
    private long keyRevision = FIRST;
    private long storeRevision = FIRST;
    private int writes;
    private boolean carriesOutBeforeItIsLost;
    private EtcdStore store;

    private synchronized TxnResponse apply(TxnRequest transaction) {
        boolean holds = transaction.getCompare(0).getModRevision() == keyRevision;
        if (holds) {
            writes++;
            storeRevision++;
            keyRevision = transaction.getSuccess(0).hasRequestPut() ? storeRevision : 0;
        }
        return TxnResponse.newBuilder().setSucceeded(holds)
                .setHeader(ResponseHeader.newBuilder().setRevision(storeRevision)).build();
    }

    private final class Member extends KVGrpc.KVImplBase {
        private final Server server;
        private final List<TxnRequest> received = new ArrayList<>();

        Member() throws IOException {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .addService(this).build().start();
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> answer) {
            synchronized (ConditionalWritesTest.this) {
                received.add(request);
                if (!lost.isDone()) {
                    if (carriesOutBeforeItIsLost) {
                        apply(request);
                    }
                    lost.complete(this);
                }
                if (lost.join() == this) {
                    return;
                }
            }
            answer.onNext(apply(request));
            answer.onCompleted();
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
            if (lost.getNow(null) != this) {
                answer.onNext(RangeResponse.getDefaultInstance());
                answer.onCompleted();
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        LoadBalancerRegistry.getDefaultRegistry().register(balancing);
        members.addAll(List.of(new Member(), new Member()));
        store = connect(30_000);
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

    /** Time passes, and the other member goes on answering. */
    private void fallSilent() {
        lost.join();
        nanos.addAndGet(MemberBalancer.SILENCE_NANOS + 1);
        store.get("/x");
        nanos.addAndGet(MemberBalancer.LOSS_NANOS);
    }

    private Future<Long> replace() {
        return callers.submit(() -> store.replace("/a", FIRST, new byte[1], 0));
    }

    private void assertUnknown(Future<Long> write) {
        assertThatThrownBy(write::get).cause().isInstanceOfSatisfying(StatusException.class,
                failure -> assertThat(failure.status()).isEqualTo(new Status(500, StatusReason.UNKNOWN,
                        "rpc error: code = Unavailable desc = error reading from server: EOF", null)));
        assertThat(writes).isOne();
    }

    @Test
    void whatASilentMemberHasNotCarriedOutIsWrittenByTheOther() throws Exception {
        Future<Long> write = replace();
        fallSilent();
        assertThat(write.get()).isEqualTo(FIRST + 1);
        TxnResponse late = apply(lost.join().received.getFirst());
        assertThat(late.getSucceeded()).as("carried out when the member goes on").isFalse();
        assertThat(writes).isOne();
    }

    @Test
    void whatASilentMemberHasCarriedOutIsNoConflict() {
        carriesOutBeforeItIsLost = true;
        Future<Long> write = replace();
        fallSilent();
        assertUnknown(write);
    }

    @Test
    void aDeletionIsSentAgainWhenItsMemberDies() throws Exception {
        Future<Long> write = callers.submit(() -> store.remove("/a", FIRST));
        lost.join().server.shutdownNow();
        assertThat(write.get()).isEqualTo(FIRST + 1);
        assertThat(writes).isOne();
    }

    @Test
    void aDeletionThatMayHaveHappenedIsNoConflict() {
        carriesOutBeforeItIsLost = true;
        Future<Long> write = callers.submit(() -> store.remove("/a", FIRST));
        lost.join().server.shutdownNow();
        assertUnknown(write);
    }

    @Test
    void whatCreatesIsSentOnceAndNotWaitedForInVain() {
        keyRevision = 0;
        Future<Long> write = callers.submit(() -> store.create("/a", new byte[1], 0));
        fallSilent();
        assertThatThrownBy(write::get).cause().isInstanceOf(StatusException.class);
        assertThat(members.stream().mapToInt(member -> member.received.size()).sum()).isOne();
    }

    @Test
    void waitsNoLongerThanItMay() throws IOException {
        try (EtcdStore hurried = connect(500)) {
            Await.until("a member is connected", () -> hurried.get("/x") == null);
            assertThatThrownBy(() -> hurried.replace("/a", FIRST, new byte[1], 0)).isInstanceOfSatisfying(
                    StatusException.class,
                    timeout -> assertThat(timeout.status())
                            .isEqualTo(new Status(500, StatusReason.UNKNOWN, "context deadline exceeded", null)));
        }
        assertThat(lost).isCompleted();
    }
}
