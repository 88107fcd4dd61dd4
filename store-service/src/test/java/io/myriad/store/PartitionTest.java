package io.myriad.store;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import io.myriad.store.api.KVGrpc;
import io.myriad.store.api.RangeResponse;
import io.myriad.store.api.WatchCreateRequest;
import io.myriad.store.api.WatchGrpc;
import io.myriad.store.api.WatchRequest;
import io.myriad.store.api.WatchResponse;
import io.myriad.store.server.rpc.LeaderRequirement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

/** A network that carries nothing any more and says so to nobody, between one member and the two others. */
@Tag("faults")
final class PartitionTest {

    private static final int WRITERS = 4;

    @TempDir
    static Path directory = Path.of("");

    @RegisterExtension
    static final LogsOfFailedTest LOGS = new LogsOfFailedTest(() -> directory);

    @BeforeAll
    static void warmUp() throws InterruptedException {
        StoreProcess.warmUp(directory);
    }

    @Test
    void aLeaderIsCutOff() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory.resolve("leader"), true)) {
            cutOff(cluster, cluster.leader());
        }
    }

    @Test
    void aFollowerIsCutOff() throws Exception {
        try (ProcessCluster cluster = new ProcessCluster(directory.resolve("follower"), true)) {
            cutOff(cluster, (cluster.leader() + 1) % ProcessCluster.SIZE);
        }
    }

    private static KVGrpc.KVFutureStub kv(Channel channel) {
        return KVGrpc.newFutureStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);
    }

    private static void cutOff(ProcessCluster cluster, int one) throws Exception {
        Channel alone = cluster.channels.get(one);
        List<Channel> others = cluster.channels.stream().filter(each -> each != alone).map(Channel.class::cast)
                .toList();
        kv(alone).put(Requests.put("key", "before")).get();
        try (WatchedHistory watcher = new WatchedHistory(() -> alone, event -> {});
                AcknowledgedWrites writes = new AcknowledgedWrites(WRITERS,
                        () -> others.get((int) (System.nanoTime() & 1)))) {
            writes.awaitMore(50);
            CompletableFuture<Status> required = watchRequiringLeader(alone);
            cluster.network().isolate(one);
            // It takes itself for the leader still, so the range shows whether it asks the others before it answers.
            List<ListenableFuture<?>> refused = List.of(kv(alone).put(Requests.put("lost", "value")),
                    kv(alone).put(Requests.put("key", "lost")), kv(alone).range(Requests.get("key")));
            putInTheEnd(others.getFirst(), "after");
            writes.awaitMore(100);
            assertThat(serializable(alone).getKvs(0).getValue()).isEqualTo(Requests.bytes("before"));
            for (ListenableFuture<?> each : refused) {
                assertThatThrownBy(each::get).isInstanceOf(ExecutionException.class)
                        .hasCauseInstanceOf(StatusRuntimeException.class);
            }
            assertThat(List.of(required.get(60, TimeUnit.SECONDS), watchRequiringLeader(alone).get()))
                    .extracting(Status::getCode, Status::getDescription)
                    .containsOnly(tuple(Status.Code.UNAVAILABLE, "etcdserver: no leader"));
            cluster.network().heal();
            writes.awaitMore(50);
            writes.close();
            for (Channel each : cluster.channels) {
                awaitValue(each, "after");
            }
            putInTheEnd(alone, "healed");
            for (Channel each : cluster.channels) {
                awaitValue(each, "healed");
                // Who watched the member that was cut off was told the same history, and nothing twice.
                watcher.verify(each);
            }
        }
        assertThat(cluster.stores).allMatch(StoreProcess::isAlive);
    }

    /** Opens a watch with the header {@code hasleader}, waits for the first response, and returns its final status. */
    private static CompletableFuture<Status> watchRequiringLeader(Channel channel) throws Exception {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        CompletableFuture<Status> ended = new CompletableFuture<>();
        Metadata headers = new Metadata();
        headers.put(LeaderRequirement.HEADER, "true");
        ClientCall<WatchRequest, WatchResponse> call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onMessage(WatchResponse created) {
                answered.complete(null);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                ended.complete(status);
                answered.complete(null);
            }
        }, headers);
        call.request(1);
        call.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(Requests.bytes("unwritten"))).build());
        answered.get(60, TimeUnit.SECONDS);
        return ended;
    }

    /** What is under way to a leader that is cut off has an uncertain end, as with etcd; the two others find another one. */
    private static void putInTheEnd(Channel channel, String value) throws Exception {
        for (int attempt = 0;; attempt++) {
            try {
                kv(channel).put(Requests.put("key", value)).get();
                return;
            } catch (ExecutionException e) {
                assertThat(attempt).as(e.toString()).isLessThan(5);
            }
        }
    }

    private static RangeResponse serializable(Channel channel) throws Exception {
        return kv(channel).range(Requests.get("key").toBuilder().setSerializable(true).build()).get();
    }

    /** It may be refused as long as the member finds nobody; but what is served is the newest. */
    private static void awaitValue(Channel channel, String value) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (true) {
            try {
                assertThat(kv(channel).range(Requests.get("key")).get().getKvs(0).getValue())
                        .isEqualTo(Requests.bytes(value));
                return;
            } catch (ExecutionException e) {
                assertThat(System.nanoTime()).as(e.toString()).isLessThan(deadline);
            }
        }
    }
}
