package io.myriad.store.raft;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.myriad.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

final class PeerTransportTest {
    private static final long CLUSTER = 7;
    private static final long FOLLOWER = 1;
    private static final long GONE = 2;
    private static final byte QUESTION = 9;
    private static final long PATIENCE_MILLIS = 60_000;

    /** JRaft's own processor of entries made this fail: the thread that reads from all members waited until the leader's last entries were taken. */
    @Test
    void aConnectionThatIsLostWhileEntriesWaitHoldsNobodyUp() throws Exception {
        CountDownLatch began = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        try (PeerTransport transport = new PeerTransport(CLUSTER, null, null);
                PeerTransport leader = new PeerTransport(CLUSTER, null, null);
                PeerTransport other = new PeerTransport(CLUSTER, null, null)) {
            transport.register(new SlowProcessor(began, mayEnd));
            transport.onCall((kind, body, answer) -> answer.accept(body));
            InetSocketAddress address = freeAddress();
            transport.listen(address, null);
            leader.locate(FOLLOWER, address);
            other.locate(FOLLOWER, address);
            Endpoint follower = RaftGroup.peerOf(FOLLOWER).getEndpoint();

            PeerConnection connection = Objects.requireNonNull(leader.awaitConnection(follower));
            CountDownLatch lost = new CountDownLatch(2);
            connection.request(entry(), countingDown(lost), PATIENCE_MILLIS);
            connection.request(entry(), countingDown(lost), PATIENCE_MILLIS);
            assertThat(began.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
            leader.disconnect(follower);
            assertThat(lost.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();

            CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
            Objects.requireNonNull(other.awaitConnection(follower)).ask(QUESTION, new byte[]{5}, answer::complete,
                    PATIENCE_MILLIS);
            assertThat(answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).containsExactly(5);
        } finally {
            mayEnd.countDown();
        }
    }

    @Test
    void roundTripsAndFailuresAreReportedForEachMember() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        try (PeerTransport follower = new PeerTransport(CLUSTER, null, null);
                PeerTransport leader = new PeerTransport(CLUSTER, null, null)) {
            leader.observe(new PeerObserver() {
                @Override
                public void roundTrip(String member, long nanos) {
                    seen.add("answered " + member + " " + (nanos > 0));
                }

                @Override
                public void sendFailed(String member) {
                    seen.add("failed " + member);
                }
            });
            follower.onCall((kind, body, answer) -> {
                if (kind == PeerTransport.REMOVED) {
                    answer.accept(body);
                }
            });
            InetSocketAddress address = freeAddress();
            follower.listen(address, null);
            leader.locate(FOLLOWER, address);
            PeerConnection connection = Objects
                    .requireNonNull(leader.awaitConnection(RaftGroup.peerOf(FOLLOWER).getEndpoint()));

            connection.ask(PeerTransport.REMOVED, new byte[0], answer -> {}, PATIENCE_MILLIS);
            assertThat(seen.poll(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("answered 1 true");
            connection.ask(QUESTION, new byte[0], answer -> {}, 1);
            assertThat(seen.poll(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("failed 1");
            leader.whenConnected(RaftGroup.peerOf(GONE).getEndpoint(), none -> {});
            assertThat(seen.poll(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("failed 2");
        }
    }

    /** The names of containers that were killed take the system half a minute. */
    @Test
    void aNameThatIsLookedUpForLongHoldsNobodyUp() throws Exception {
        CountDownLatch lookingUp = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        InetSocketAddress address = freeAddress();
        try (PeerTransport follower = new PeerTransport(CLUSTER, null, null);
                PeerTransport transport = new PeerTransport(CLUSTER, null, null, host -> {
                    if (host.equals("gone.test")) {
                        lookingUp.countDown();
                        awaitUninterruptibly(mayEnd);
                        throw new UnknownHostException(host);
                    }
                    return address.getAddress();
                })) {
            follower.onCall((kind, body, answer) -> answer.accept(body));
            follower.listen(address, null);
            transport.locate(GONE, InetSocketAddress.createUnresolved("gone.test", address.getPort()));
            transport.locate(FOLLOWER, InetSocketAddress.createUnresolved("follower.test", address.getPort()));

            CompletableFuture<Boolean> reached = new CompletableFuture<>();
            transport.whenConnected(RaftGroup.peerOf(GONE).getEndpoint(),
                    connection -> reached.complete(connection != null));
            assertThat(lookingUp.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
            assertThat(ask(transport, FOLLOWER)).containsExactly(5);
            assertThat(reached.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isFalse();
        } finally {
            mayEnd.countDown();
        }
    }

    @Test
    void aMemberIsReachedAtItsLastAddressWhileItsNameIsLookedUp() throws Exception {
        CountDownLatch mayEnd = new CountDownLatch(1);
        AtomicBoolean slow = new AtomicBoolean();
        InetSocketAddress address = freeAddress();
        try (PeerTransport follower = new PeerTransport(CLUSTER, null, null);
                PeerTransport transport = new PeerTransport(CLUSTER, null, null, host -> {
                    if (slow.get()) {
                        awaitUninterruptibly(mayEnd);
                        throw new UnknownHostException(host);
                    }
                    return address.getAddress();
                })) {
            follower.onCall((kind, body, answer) -> answer.accept(body));
            follower.listen(address, null);
            transport.locate(FOLLOWER, InetSocketAddress.createUnresolved("follower.test", address.getPort()));
            assertThat(ask(transport, FOLLOWER)).containsExactly(5);
            slow.set(true);
            transport.disconnect(RaftGroup.peerOf(FOLLOWER).getEndpoint());
            assertThat(ask(transport, FOLLOWER)).containsExactly(5);
        } finally {
            mayEnd.countDown();
        }
    }

    /** Its machine refuses the next connection: nobody has to wait until a leader has been silent for long. */
    @Test
    void aMemberWhoseProcessEndsIsMissedAtOnce() throws Exception {
        CompletableFuture<Endpoint> ended = new CompletableFuture<>();
        InetSocketAddress address = freeAddress();
        try (PeerTransport transport = new PeerTransport(CLUSTER, null, null);
                PeerTransport leader = new PeerTransport(CLUSTER, null, null)) {
            leader.onCall((kind, body, answer) -> answer.accept(body));
            leader.listen(address, null);
            transport.onEnd(ended::complete);
            transport.locate(GONE, address);
            assertThat(ask(transport, GONE)).containsExactly(5);
            transport.disconnect(RaftGroup.peerOf(GONE).getEndpoint());
            assertThat(ask(transport, GONE)).as("a connection that was closed here says nothing").containsExactly(5);
            assertThat(ended).isNotDone();
            leader.close();
            assertThat(ended.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS))
                    .isEqualTo(RaftGroup.peerOf(GONE).getEndpoint());
        }
    }

    /** JRaft holds the node's lock when it asks for a connection before it votes: waiting there kept the others from electing a leader. */
    @Test
    void nobodyWaitsForAConnectionBeforeAVote() throws Exception {
        CountDownLatch mayEnd = new CountDownLatch(1);
        Endpoint gone = RaftGroup.peerOf(GONE).getEndpoint();
        PeerRpcClient client = new PeerRpcClient();
        try (PeerTransport transport = new PeerTransport(CLUSTER, null, null, host -> {
            awaitUninterruptibly(mayEnd);
            throw new UnknownHostException(host);
        })) {
            client.init(new JRaftOptions(Path.of("unused"),
                    new ReplicationOptions(RaftTiming.STANDARD, 1, 0, 0, false), transport));
            transport.locate(GONE, InetSocketAddress.createUnresolved("gone.test", 1));
            assertThat(client.checkConnection(gone)).isTrue();
            CountDownLatch failed = new CountDownLatch(1);
            client.invokeAsync(gone, entry(), null, countingDown(failed), PATIENCE_MILLIS);
            assertThat(failed.getCount()).as("waits for the connection, and its caller does not").isOne();
            assertThat(failed.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)).isTrue();
        } finally {
            mayEnd.countDown();
        }
    }

    private static byte @Nullable [] ask(PeerTransport transport, long member) throws Exception {
        CompletableFuture<byte @Nullable []> answer = new CompletableFuture<>();
        transport.whenConnected(RaftGroup.peerOf(member).getEndpoint(),
                connection -> Objects.requireNonNull(connection).ask(QUESTION, new byte[]{5}, answer::complete,
                        PATIENCE_MILLIS));
        return answer.get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static InetSocketAddress freeAddress() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
    }

    private static AppendEntriesRequest entry() {
        return AppendEntriesRequest.newBuilder().setGroupId("group").setServerId("2:0").setPeerId("1:0").setTerm(1)
                .setPrevLogIndex(0).setPrevLogTerm(0).setCommittedIndex(0)
                .addEntries(EntryMeta.newBuilder().setType(EntryType.ENTRY_TYPE_DATA).setTerm(1)).build();
    }

    private static InvokeCallback countingDown(CountDownLatch latch) {
        return new InvokeCallback() {
            @Override
            public void complete(@Nullable Object result, @Nullable Throwable error) {
                latch.countDown();
            }

            @Override
            public @Nullable Executor executor() {
                return null;
            }
        };
    }

    /** Takes entries for as long as the test wants. */
    private record SlowProcessor(CountDownLatch began, CountDownLatch mayEnd)
            implements
                RpcProcessor<AppendEntriesRequest> {
        @Override
        public void handleRequest(RpcContext context, AppendEntriesRequest request) {
            began.countDown();
            try {
                mayEnd.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public String interest() {
            return AppendEntriesRequest.class.getName();
        }
    }
}
