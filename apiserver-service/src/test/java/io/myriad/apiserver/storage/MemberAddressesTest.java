package io.myriad.apiserver.storage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.grpc.LoadBalancerRegistry;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeRequest;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.ResponseHeader;
import io.myriad.store.api.TxnRequest;
import io.myriad.store.api.TxnResponse;
import io.myriad.testing.Await;
import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/** Members that start again at other addresses, and one that falls silent: pods of a StatefulSet, on the two loopback addresses that macOS has too. */
@Timeout(60)
class MemberAddressesTest {
    private static final List<String> NAMES = List.of("store-0.test", "store-1.test");

    private final Map<String, String> addresses = new ConcurrentHashMap<>();
    private final AtomicLong nanos = new AtomicLong();
    private final MemberBalancer.Provider balancing = new MemberBalancer.Provider("test_members", nanos::get);
    private final int firstPort = FreePorts.consecutive(NAMES.size());
    private final Member[] members = new Member[NAMES.size()];

    /** A member that takes every write, until it is silenced. */
    private static final class Member extends KVGrpc.KVImplBase {
        final BlockingQueue<StreamObserver<TxnResponse>> unanswered = new LinkedBlockingQueue<>();
        private final Server server;
        volatile boolean silent;
        volatile boolean reached;

        Member(String address, int port) throws IOException {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(address, port)).addService(this).build()
                    .start();
        }

        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> answer) {
            reached = true;
            if (silent) {
                unanswered.add(answer);
                return;
            }
            answer.onNext(TxnResponse.newBuilder().setSucceeded(true)
                    .setHeader(ResponseHeader.newBuilder().setRevision(7)).build());
            answer.onCompleted();
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
            if (!silent) {
                answer.onNext(RangeResponse.getDefaultInstance());
                answer.onCompleted();
            }
        }

        /** Ends as a pod does: clients are told first, so that none sends a write into a connection that is closed. */
        void stop() throws InterruptedException {
            assertThat(server.shutdown().awaitTermination(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    private void start(int member, String address) throws IOException {
        members[member] = new Member(address, firstPort + member);
        addresses.put(NAMES.get(member), address);
    }

    private EtcdStore store() throws IOException {
        return store(host -> new InetAddress[]{InetAddress.ofLiteral(addresses.get(host))});
    }

    private EtcdStore store(MemberAddresses.Lookup lookup) throws IOException {
        LoadBalancerRegistry.getDefaultRegistry().register(balancing);
        List<URI> endpoints = NAMES.stream()
                .map(name -> URI.create("http://" + name + ":" + (firstPort + NAMES.indexOf(name)))).toList();
        return new EtcdStore(new EtcdConnection(endpoints, null, null, null, 20_000),
                lookup, balancing.getPolicyName());
    }

    @AfterEach
    void stop() throws InterruptedException {
        LoadBalancerRegistry.getDefaultRegistry().deregister(balancing);
        for (Member member : members) {
            member.server.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void membersAreFoundAtTheirNewAddresses() throws Exception {
        start(0, "127.0.0.1");
        start(1, "127.0.0.1");
        try (EtcdStore store = store()) {
            assertThat(store.create("/a", new byte[1], 0)).isEqualTo(7);
            for (int restarts = 0; restarts < 4; restarts++) {
                int member = restarts % 2;
                members[member].stop();
                start(member, restarts < NAMES.size() ? "::1" : "127.0.0.1");
                // The other one goes next, whether this one has been found yet or not.
                assertThat(store.create("/a", new byte[1], 0)).isEqualTo(7);
            }
        }
    }

    /** The names of containers that were killed take the system half a minute. */
    @Test
    void aNameThatIsLookedUpForLongHoldsNobodyUp() throws Exception {
        start(0, "127.0.0.1");
        start(1, "127.0.0.1");
        CountDownLatch mayEnd = new CountDownLatch(1);
        try (EtcdStore store = store(host -> {
            if (host.equals(NAMES.getFirst())) {
                await(mayEnd);
                throw new UnknownHostException(host);
            }
            return new InetAddress[]{InetAddress.ofLiteral(addresses.get(host))};
        })) {
            assertThat(store.create("/a", new byte[1], 0)).isEqualTo(7);
            members[1].stop();
            start(1, "::1");
            assertThat(store.create("/a", new byte[1], 0)).isEqualTo(7);
        } finally {
            mayEnd.countDown();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aMemberThatHadNoAddressIsFoundWhenItHasOne() throws Exception {
        start(0, "127.0.0.1");
        start(1, "127.0.0.1");
        AtomicInteger lookups = new AtomicInteger();
        try (EtcdStore store = store(host -> {
            if (lookups.incrementAndGet() <= NAMES.size()) {
                throw new UnknownHostException(host);
            }
            return new InetAddress[]{InetAddress.ofLiteral(addresses.get(host))};
        })) {
            assertThat(store.create("/a", new byte[1], 0)).isEqualTo(7);
        }
    }

    @Test
    void aMemberThatFellSilentGetsNoWritesUntilItAnswersAProbe() throws Exception {
        start(0, "127.0.0.1");
        start(1, "127.0.0.1");
        try (EtcdStore store = store(); ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            while (!members[0].reached || !members[1].reached) {
                store.create("/a", new byte[1], 0);
            }
            members[0].silent = true;
            while (members[0].unanswered.isEmpty()) {
                Future<Long> write = callers.submit(() -> store.create("/a", new byte[1], 0));
                while (!write.isDone() && members[0].unanswered.isEmpty()) {
                    Thread.yield();
                }
            }
            nanos.addAndGet(MemberBalancer.SILENCE_NANOS + 1);
            for (int i = 0; i < 20; i++) {
                assertThat(store.create("/a", new byte[1], 0)).isEqualTo(7);
            }
            members[0].silent = false;
            members[0].reached = false;
            Await.until("it gets writes again, although one of its calls never ended", () -> {
                nanos.addAndGet(MemberBalancer.SILENCE_NANOS / 2);
                store.create("/a", new byte[1], 0);
                return members[0].reached;
            });
            callers.shutdownNow();
        }
    }
}
